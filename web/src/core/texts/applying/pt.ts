import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  rejected: "A sua candidatura não foi aprovada",
  mend: "Altere o que for preciso e volte a candidatar-se.",
  again: "Voltar a candidatar-me",
  unconfirmed: "Confirme que {contact} lhe pertence.",
  confirm: "Confirmar com um código",
  code_next: "A seguir, regista-se e indica o seu nome.",
};
