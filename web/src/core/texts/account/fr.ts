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
  contacts: "Connexion et messages",
  unconfirmed: "Non confirmé",
  confirm_contact: "Confirmer le contact",
  change_contact: "Nouveau téléphone ou e-mail",
  replaces: "Cela remplace {contact} et vous déconnecte des autres appareils.",
  contact_taken:
    "Un autre compte a ce contact. Connectez-vous-y par code, puis supprimez-le ou changez son contact.",
  remove: "Retirer",
  remove_hint: "Cela ne servira plus à vous connecter, et vos autres appareils seront déconnectés.",
  factor_off:
    "Avec un second facteur, un mot de passe ou un code volé n’ouvre pas votre compte. Le premier déconnecte tous vos autres appareils, y compris la tablette d’une cuisine.",
  factor_on: "Chaque connexion demande l’un d’eux.",
  passkey: "Clé d’accès",
  authenticator: "Appli d’authentification",
  add_passkey: "Ajouter une clé d’accès",
  add_authenticator: "Ajouter une appli d’authentification",
  last_used: "Dernière utilisation\u00a0: {day}",
  device_name: "Nom de l’appareil",
  scan: "Scannez ceci avec votre appli d’authentification, ou saisissez-y la clé ci-dessous.",
  app_code: "Code affiché par l’appli",
  setup_expired: "Le délai est dépassé. Fermez et recommencez.",
  recovery_codes: "Vos codes de secours",
  codes_hint:
    "Chaque code permet d’entrer une fois si vous perdez l’appareil. Gardez-les à part. Ils ne seront plus affichés.",
  codes_saved: "Je les ai enregistrés",
  codes_left: "Codes de secours inutilisés\u00a0: {left}",
  new_codes: "Créer de nouveaux codes de secours",
  new_codes_hint: "Vos codes de secours actuels ne fonctionneront plus.",
  no_passkeys:
    "Les clés d’accès demandent un navigateur récent et une adresse en HTTPS ou localhost.",
  read_code: "Lire le code dans un nouvel onglet",
};
