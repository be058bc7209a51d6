import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  waiting: "En attente de réponse",
  all: "Toutes les décisions",
  none: "Rien ici",
  overdue: "En retard",
  proposal: "Ce n'est qu'une proposition. Sans votre confirmation, elle expire.",
  made: "Confirmer",
  dismissed: "Classer",
  upheld: "Maintenir",
  reversed: "Annuler",
  hide: "Masquer le contenu",
  made_what: "L'effet est immédiat. La personne est prévenue et peut demander un réexamen.",
  dismissed_what: "Rien n'est retenu ni masqué, et rien ne compte dans le score.",
  upheld_what: "La décision reste. Vous pourrez encore l'annuler.",
  reversed_what:
    "La restriction prend fin, ou la candidature est validée. Rémunération et score sont rétablis aux frais de la plateforme. C'est définitif.",
  to_reporter: "Réponse à l'auteur du signalement (facultatif)",
  also: "Annuler aussi",
  end_quarantine: "Lever la quarantaine",
  end_what: "Le livreur reçoit de nouveau des offres.",
  notice:
    "Les restaurants sont prévenus maintenant. Laissez-leur au moins 15 jours avant une hausse, sauf accord de leur part. Vide signifie tout de suite.",
  first_day: "Premier jour",
  city_rate: "celle de la ville",
  agreed_one: "Cela augmente la commission sans préavis. Le restaurant est d'accord.",
  agreed: "Cela augmente la commission sans préavis. Tous les restaurants sont d'accord.",
};
