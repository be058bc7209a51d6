import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  offer: "{discount} con el código {code}",
  offer_up_to: "hasta {amount}",
  offer_from: "desde {amount}",
  offer_first: "primer pedido",
  free_delivery: "Entrega gratis",
  off_delivery: "{discount} en la entrega",
  one_free: "{all} por {paid}",
  one_of: "{discount} en 1 de {all} platos",
  card: { one: "{discount} con {count} sello", other: "{discount} con {count} sellos" },
  some_dishes: "platos seleccionados",
  every_day: "a diario",
};
