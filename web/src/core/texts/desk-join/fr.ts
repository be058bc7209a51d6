import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  new_restaurant: "Nouveau restaurant",
  new_hint:
    "Aucune approbation n’est requise. Le propriétaire, invité ensuite, ajoute horaires et carte.",
  create: "Créer le restaurant",
  edit_profile: "Modifier le profil",
  reject: "Refuser",
  reject_title: "Refuser {name}",
  reject_hint: "La personne lira ce motif et pourra postuler à nouveau.",
  rejected: "Refusé",
  erased: "Compte supprimé",
  confirmed: "Contact confirmé",
  unconfirmed: "Contact non confirmé",
  review: "Voir profil, horaires et carte",
  hours: "Horaires",
  missing: "Manquant",
  invented: "Données d’exemple",
};
