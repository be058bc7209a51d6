import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  all_closed: "Ces restaurants sont fermés",
  all_closed_hint: "Le premier ouvre {day} à {time}. Choisissez-en un pour commander à l’avance.",
  no_restaurants: "Pas encore de restaurants ici",
  come_back: "Revenez nous voir bientôt.",
  register: "Inscrire votre restaurant",
  address_first: "Saisissez votre adresse pour voir qui vous livre",
  no_pickup_here: "Aucun restaurant à proximité. Essayez une autre adresse.",
  no_position: "Utiliser cette adresse sans ma position",
  no_position_hint:
    "Votre position aide le livreur à vous trouver. Sans elle, les délais et frais sont ceux du centre-ville.",
  no_position_note: "Suivez l’adresse, pas le repère sur la carte.",
  allergens_kept: "Ajouté à votre filtre d’allergènes : {allergens}",
  fee_unknown: "Saisir l’adresse pour voir les frais de livraison",
  free_from: "offerte dès {amount}",
  info: "Infos",
  sample_hint: "Les plats, prix et allergènes sont inventés et ne viennent pas de ce restaurant.",
  sample_blocked: "Vous ne pouvez pas encore commander ici.",
  hours_guessed: "Ces horaires sont estimés. Le restaurant ne les a pas confirmés.",
  run_by: "Mentions légales",
  vat_id: "N° de TVA : {id}",
  offer_until: "jusqu’au {date}",
  offer_use: "Utiliser",
  offer_kept: "Ajouté",
  share: "Partager",
  link_copied: "Lien copié",
  link_not_copied: "Copiez le lien depuis la barre d’adresse du navigateur.",
};
