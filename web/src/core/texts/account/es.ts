import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  change_name: "Cambiar su nombre",
  save: "Guardar",
  export: "Descargar sus datos",
  export_hint: "Todo lo que se guarda sobre usted, en un archivo.",
  download: "Descargar",
  change_password: "Cambiar la contraseña",
  old_password: "Contraseña actual",
  old_wrong: "Esta contraseña es incorrecta. Inténtelo de nuevo.",
  programs: "Programas con su acceso",
  programs_hint:
    "Siguen funcionando tras cambiar la contraseña. Elimine en Integraciones los que no conozca.",
};
