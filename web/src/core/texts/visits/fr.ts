import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  home_silent:
    "La ville de votre inscription ne répond pas. Réessayez plus tard. Si vous avez déjà utilisé votre compte confirmé ici, vous pouvez vous connecter avec un code.",
  link_title: "Est-ce votre compte ?",
  link_why:
    "{city} a déjà un compte pour {contact}. Confirmez une fois qu’il est à vous. Il garde ses commandes, et une seule connexion ouvrira les deux.",
  link_password: "Mot de passe ({city})",
  link_wrong: "Ce n’est pas le mot de passe de ce compte ({city}).",
  link: "Lier les comptes",
  link_not: "Se connecter sans lier",
  orders_silent:
    "{city} ne répond pas. Vos commandes dans cette ville peuvent manquer ou ne pas être à jour.",
  orders_need_login: "{city} affichera vos commandes après votre connexion dans cette ville.",
  export_missing:
    "Le fichier est incomplet. Il manque : {cities}. Téléchargez-le à nouveau plus tard.",
  erasure_pending:
    "Pas encore confirmé : {cities}. Les données y seront supprimées automatiquement dès que la ville répondra et que les commandes en cours seront terminées.",
  in_all_cities: "Cela vaut pour toutes les villes.",
  login_fresh: "Pour votre sécurité, reconnectez-vous. Votre saisie est conservée.",
  second_factor: "Second facteur",
  use_passkey: "Utiliser une clé d’accès",
  passkey_failed:
    "L’appareil n’a fourni aucune clé d’accès. Réessayez ou choisissez un autre moyen.",
  factor_code: "Code de l’appli d’authentification ou code de secours",
  recovery_code: "Code de secours",
  factor_lost: "Si vous avez tout perdu, un opérateur peut réinitialiser votre second facteur.",
  factor_locked: "Trop de codes faux. Utilisez une clé d’accès ou un code de secours, ou attendez.",
  own_contact: "Connectez-vous avec le contact actuel de votre compte\u00a0: {contact}",
  passkey_elsewhere: "Votre clé d’accès ne vaut qu’à l’adresse où vous l’avez ajoutée.",
};
