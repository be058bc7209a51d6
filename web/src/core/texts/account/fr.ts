import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  change_name: "Modifier votre nom",
  save: "Enregistrer",
  change_password: "Changer le mot de passe",
  old_password: "Mot de passe actuel",
  old_wrong: "Ce mot de passe est incorrect. Réessayez.",
};
