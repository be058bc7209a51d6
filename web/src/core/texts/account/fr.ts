import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  change_name: "Modifier votre nom",
  save: "Enregistrer",
  export: "Télécharger vos données",
  export_hint: "Tout ce qui est enregistré sur vous, dans un fichier.",
  download: "Télécharger",
  change_password: "Changer le mot de passe",
  old_password: "Mot de passe actuel",
  old_wrong: "Ce mot de passe est incorrect. Réessayez.",
  programs: "Programmes ayant votre accès",
  programs_hint:
    "Ils fonctionnent encore après un nouveau mot de passe. Supprimez ceux que vous ne connaissez pas dans Intégrations.",
};
