import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  change_name: "Alterar o seu nome",
  save: "Guardar",
  change_password: "Alterar palavra-passe",
  old_password: "Palavra-passe atual",
  old_wrong: "Esta palavra-passe está errada. Tente novamente.",
};
