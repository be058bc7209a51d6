import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  portions: { one: "{count} portion", other: "{count} portions" },
  large_order: "Grosse commande : {count} portions",
  portion: "Une portion, c’est un plat ou cinq canettes.",
  load: {
    one: "Une commande à la fois, jusqu’à {portions}.",
    other: "Jusqu’à {count} commandes à la fois, {portions} en tout.",
  },
  range: "Jusqu’à {kitchen} pour le restaurant, puis {door} jusqu’au client.",
  size: "Taille de la commande : {portions}",
  too_large: "La commande est trop volumineuse.",
  too_far: "Le trajet est trop long.",
  no_room: "Pas de place avec les autres commandes.",
};
