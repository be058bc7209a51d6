import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  planned_ago: "Planifié {ago}",
  unplanned: {
    one: "Aucun livreur pour une livraison",
    other: "Aucun livreur pour {count} livraisons",
  },
  no_plans: "Aucun livreur n’a d’arrêt",
  no_plans_detail:
    "Les tournées apparaissent ici quand une cuisine accepte une commande et qu’un livreur est en service.",
  unavailable: "Les tournées ne sont pas disponibles",
  map_of_plan: "Arrêts de {name}",
  show_plan: "Afficher sur la carte : {name}",
  stop_pickup: "Récupérer {number}",
  stop_drop: "Livrer {number}",
  is_accepted: "Acceptée",
  is_offered: "Proposée",
  is_planned: "Planifiée",
  waits_at: "Suggestion : attendre près de {name} jusqu’à {time}",
  why: "Pourquoi ce livreur",
  from_offer: "Ces livreurs ont été comparés pour l’offre de {time}.",
  from_join: "Ajoutée à {time} à une autre livraison du même restaurant.",
  from_swap: "Deux livreurs ont échangé des livraisons de ce restaurant à {time}.",
  from_plan: "Personne n’a encore été sollicité. Le plan de {time} peut changer.",
  no_reasons: "Il n’y a pas de comparaison des livreurs pour cette livraison.",
  at_door: "à la porte à {time}",
  verdict_chosen: "Choisi",
  verdict_dearer: "Au total, les clients attendraient {time} de plus.",
  verdict_no_place: "Elle ne s’insère pas entre ses autres arrêts.",
  verdict_declined: "A refusé ou perdu cette livraison.",
  verdict_unfit: "Hors service, en pause ou sans position récente.",
  not_asked: "Aucun livreur n’a encore été sollicité.",
  not_planned:
    "Aucun livreur n’est prévu. Vérifiez qu’un livreur est en service et envoie sa position.",
};
