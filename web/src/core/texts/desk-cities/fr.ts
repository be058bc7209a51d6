import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  this_city: "Cette ville",
  needs: "À traiter : {count}",
  asking: "Chargement…",
  silent: "Pas de réponse. Vérifiez ses nœuds.",
  home_silent: "Connexion invérifiable : votre ville d’origine ne répond pas.",
  no_role: "Vous n’avez pas de rôle ici. Demandez à la direction de cette ville.",
  log_in_there: "Ouvrez cette ville pour y confirmer votre compte.",
  home: "Ville d’origine",
  ban_everywhere: "Bloquer dans toutes les villes",
  ban_everywhere_hint:
    "Vous devez aussi être de la direction dans la ville d’origine de la personne. Un blocage y vaut toujours partout.",
  ban_at_home: "Cette personne s’est inscrite ici : le blocage vaut dans toutes les villes.",
  unban_everywhere:
    "Le blocage vient de la ville d’origine, {city}, et prend fin partout. Vous devez aussi y être de la direction.",
  region: "Région",
  standby: "Secours",
  standby_hint: "Garde une copie pour une reprise. Il ne vote pas et ne reçoit aucune requête.",
  round_trip: "Aller-retour",
  ban_here:
    "Cette personne ne pourra plus utiliser le service dans cette ville, mais le pourra ailleurs.",
  reset_factor: "Réinitialiser le second facteur",
  reset_factor_what:
    "Un mot de passe ou un code suffira ensuite. Vérifiez d’abord qui le demande, par exemple en rappelant.",
  set_aside:
    "Personne ne peut se connecter à ce compte. Son contact a reçu un code, utilisé sans le mot de passe.",
  returned:
    "Ce compte a été rendu. Jusqu’à la première connexion, son contact peut encore être corrigé.",
  correct_contact: "Corriger le contact",
  return_account: "Rendre le compte",
  return_account_what:
    "Le titulaire de ce contact reçoit le compte avec ses commandes et se connecte par code. Vérifiez d’abord qui le demande, par exemple avec l’adresse et la dernière commande.",
  return_contact: "Son téléphone ou e-mail",
};
