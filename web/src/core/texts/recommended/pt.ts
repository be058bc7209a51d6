import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  for_you: "Para si",
  popular_near: "Popular na zona",
  popular_here: "Os mais pedidos",
  from_menu: "Sugestões da ementa",
  goes_well: "Para acompanhar",
  anything_else: "Mais alguma coisa?",
  to_basket: "Pôr {dish} no carrinho",
  popular: "Popular",
  order_again: "Pedir de novo",
};
