import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  title: "Débloquer cette livraison",
  waiting:
    "Le restaurant n’a pas encore accepté la commande. Elle pourra ensuite être proposée aux livreurs.",
  hand_over: "Envoyer un autre livreur",
  hand_over_what:
    "Le premier livreur attend avec le repas et son service se termine. Le second reçoit la rémunération et le pourboire.",
  hand_over_done: "Recherche d’un livreur pour le relais.",
  remake: "Préparer à nouveau",
  remake_what:
    "Le restaurant est payé pour les deux repas et le client paie une fois. Le reste est à la charge de la plateforme.",
  remake_done: "Le restaurant doit préparer la commande à nouveau.",
  call_kitchen: "Si le restaurant ferme bientôt, appelez-le d’abord.",
  cancel: "Annuler sans frais",
  cancel_what: "Le client ne paie rien. La plateforme paie le restaurant s’il a déjà commencé.",
  lost_what:
    "Le client ne paie rien et le restaurant est payé. Pour le livreur, la livraison compte comme perdue, sans rémunération.",
  pay: "Payer {amount} pour le trajet inutile",
  place: "Point de rendez-vous",
  place_hint:
    "Le repère part de la dernière position du livreur. Touchez la carte pour choisir un autre lieu.",
  place_unknown:
    "La position du livreur est inconnue. Touchez le point de rendez-vous sur la carte.",
  note: "Adresse ou indications",
  anybody: "Choisir automatiquement",
  call: "Appeler un livreur",
  passed: "déjà sollicité",
  fit_has_food: "a le repas",
  fit_assigned: "a accepté",
  fit_asked: "offre en cours",
  fit_free: "libre",
  fit_busy: "a une autre livraison",
  fit_unreachable: "pas de signal",
  fit_too_far: "trop loin pour le véhicule",
  fit_too_large: "trop volumineux pour le véhicule",
  fit_no_room: "ne peut rien prendre de plus",
  fit_off_shift: "hors service",
};
