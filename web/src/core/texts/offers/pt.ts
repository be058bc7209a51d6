import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  offer: "{discount} com o código {code}",
  offer_up_to: "até {amount}",
  offer_from: "a partir de {amount}",
  offer_first: "primeira encomenda",
  free_delivery: "Entrega grátis",
  off_delivery: "{discount} na entrega",
  one_free: "{all} por {paid}",
  one_of: "{discount} em 1 de {all} pratos",
  card: { one: "{discount} após {count} carimbo", other: "{discount} após {count} carimbos" },
  some_dishes: "pratos selecionados",
  every_day: "todos os dias",
};
