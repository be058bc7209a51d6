import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  nobody: "Aucun livreur n’est disponible pour le moment.",
  nobody_then: "Aucun livreur n’est disponible à l’heure choisie.",
  busy: "Nos livreurs sont occupés : la livraison prend plus de temps.",
  too_large: "Cette commande est trop grande pour les livreurs disponibles.",
  too_far: "Ce trajet est trop long pour les livreurs disponibles.",
  split: "Vous pouvez la diviser en plusieurs commandes.",
  may_wait:
    "Vous pouvez commander, mais l’attente peut être longue. Sans livreur, vous ne payez rien.",
  updates: "Cette page s’actualise dès que nous pouvons livrer.",
  deliver_at: "Livrer plus tard : {day}, {time}",
  arrives: "Arrivée : {window}",
  other_ways: "Voir les autres options",
  ready: "Votre repas est prêt.",
  waits_for_courier: "Nous cherchons un livreur.",
  waits_for_signal: "Nous n’avons plus de signal de votre livreur.",
  uncertain: "estimation incertaine",
  free_from: "Si rien n’a changé à {time}, vous pourrez annuler sans frais.",
  cancel_free: "Annuler sans frais",
};
