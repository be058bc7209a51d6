import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  offer: "{discount} avec le code {code}",
  offer_up_to: "jusqu’à {amount}",
  offer_from: "dès {amount}",
  offer_first: "première commande",
  free_delivery: "Livraison offerte",
  off_delivery: "{discount} sur la livraison",
  one_free: "{all} pour {paid}",
  one_of: "{discount} sur 1 plat sur {all}",
  card: { one: "{discount} après {count} tampon", other: "{discount} après {count} tampons" },
  some_dishes: "plats sélectionnés",
  every_day: "tous les jours",
};
