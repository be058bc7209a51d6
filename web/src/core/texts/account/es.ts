import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  change_name: "Cambiar su nombre",
  save: "Guardar",
  change_password: "Cambiar la contraseña",
  old_password: "Contraseña actual",
  old_wrong: "Esta contraseña es incorrecta. Inténtelo de nuevo.",
};
