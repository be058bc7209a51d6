import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  rejected: "Votre candidature n’a pas été validée",
  mend: "Modifiez ce qu’il faut, puis postulez à nouveau.",
  again: "Postuler à nouveau",
  unconfirmed: "Confirmez que {contact} vous appartient.",
  confirm: "Confirmer avec un code",
  code_next: "Ensuite, vous créez un compte et donnez votre nom.",
};
