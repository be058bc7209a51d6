import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  for_you: "Pour vous",
  popular_near: "Populaire à proximité",
  popular_here: "Les plus commandés",
  from_menu: "Un aperçu de la carte",
  goes_well: "Pour accompagner",
  anything_else: "Et avec ceci ?",
  to_basket: "Mettre {dish} dans le panier",
  popular: "Populaire",
  order_again: "Déjà commandé",
};
