import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  for_you: "Para usted",
  popular_near: "Popular en la zona",
  popular_here: "Lo más pedido",
  from_menu: "Una muestra de la carta",
  goes_well: "Para acompañar",
  anything_else: "¿Algo más?",
  to_basket: "Poner {dish} en la cesta",
  popular: "Popular",
  order_again: "Pedir de nuevo",
};
