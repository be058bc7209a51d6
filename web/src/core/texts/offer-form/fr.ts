import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  kind: "Type de remise",
  percent: "Pourcentage",
  fixed: "Montant fixe",
  free_delivery: "Livraison offerte",
  discount: "Remise",
  up_to: "Remise maximale par commande",
  add: "Créer une offre",
  about:
    "Les clients en profitent sans code. Chaque commande ne reçoit que l’offre la plus avantageuse.",
  automatic: "Sans code",
  template: "Type d’offre",
  two_for_one: "Deux pour un",
  reduction: "Remise sur les plats",
  half_delivery: "Livraison à moitié prix",
  stamp_card: "Carte de fidélité",
  welcome: "Pour les nouveaux clients",
  off_fee: "Part des frais de livraison",
  set: "Plats par lot",
  set_hint: "Le plat le moins cher de chaque lot reçoit la remise. À 100 %, il est offert.",
  stamps: "Tampons d’une carte pleine",
  stamps_hint:
    "Chaque commande terminée donne un tampon. Une carte pleine donne la remise sur la suivante. Ce nombre ne pourra plus changer.",
  price_rise:
    "Un plat dont le prix a augmenté ne reçoit aucun pourcentage public pendant 30 jours.",
  categories: "Seulement ces catégories",
  dishes_hint: "Sans catégorie ni plat choisi, tous les plats comptent.",
  find_dish: "Chercher un plat précis",
  dishes: "Plats précis",
  gone: "N’est plus à la carte",
  days: "Seulement ces jours",
  always: "Sans jour ni heure, l’offre vaut toujours.",
  from: "De",
  to: "À",
  both_times: "Saisissez les deux heures, ou aucune.",
  needs_budget: "Saisissez un budget, car la plateforme paie cette offre.",
  new_customers: "Nouveaux clients",
  sales: "Ventes après remise",
};
