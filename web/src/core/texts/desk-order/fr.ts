import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  show_contact: "Afficher le contact",
  recorded: "La consultation est inscrite au journal d’audit.",
  no_contact: "Aucun numéro ni e-mail n’est connu.",
  for_order: "indiqué pour cette commande",
  confirmed: "confirmé",
  unconfirmed: "non confirmé",
  cancel_carried:
    "Le repas est en route : l’annulation n’est possible qu’en cas de grand retard. Sinon, appelez le livreur pour qu’il signale un problème. Vous décidez ensuite ici du sort du repas.",
  start_cooking: "Commencer la préparation",
  delay: "Signaler un retard",
  sold_out: "Signaler un plat manquant",
  for_customer: "Répondre pour le client",
  for_customer_what: "{dish} manque. Ne répondez qu’après avoir parlé au client.",
  take_instead: "À la place : {dish}",
  new_allergens: "Nouveaux allergènes : {names}",
  leave_out: "Retirer le plat",
  gateway_silent: "Le prestataire de paiement n’a pas répondu.",
  gateway_asked: "Le prestataire de paiement a été relancé.",
};
