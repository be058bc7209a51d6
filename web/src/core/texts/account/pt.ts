import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  change_name: "Alterar o seu nome",
  save: "Guardar",
  export: "Descarregar os seus dados",
  export_hint: "Tudo o que está guardado sobre si, num ficheiro.",
  download: "Descarregar",
  change_password: "Alterar palavra-passe",
  old_password: "Palavra-passe atual",
  old_wrong: "Esta palavra-passe está errada. Tente novamente.",
  programs: "Programas com o seu acesso",
  programs_hint:
    "Continuam a funcionar após uma nova palavra-passe. Remova em Integrações os que não conhecer.",
};
