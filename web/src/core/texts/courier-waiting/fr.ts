import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  title: "Livraisons disponibles",
  take: "Prendre",
  take_back: "La reprendre",
  gone: "Cette livraison n’est plus libre. Un autre coursier a peut-être été plus rapide.",
  silent:
    "Votre téléphone n’a pas envoyé de position pendant plusieurs minutes. Pendant la livraison, gardez cette application à l’écran ou utilisez un traceur.",
  no_progress:
    "Pendant longtemps, vous n’avez pas avancé ou pas récupéré le repas. Votre note de qualité baisse.",
  kitchen_late:
    "Le restaurant est en retard, vous êtes donc libre pour d’autres livraisons. Votre note de qualité ne change pas.",
  removed: "L’assistance confie cette livraison à un autre coursier.",
  shift_ended: "Votre service s’est terminé avant le retrait du repas.",
  end_shift: "Rendre et terminer mon service",
  end_shift_detail:
    "En terminant votre service, vous rendez tout ce que vous n’avez pas récupéré. Vous livrez encore ce qui est dans votre sac.",
};
