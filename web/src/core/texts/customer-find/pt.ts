import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  like: "Favorito",
  where_and_when: "Morada e hora",
  way: "Entrega ou recolha",
  when: "Quando?",
  soon: "Assim que possível",
  later: "Mais tarde",
  day: "Dia",
  time: "Hora",
  nobody_here: "Nenhum restaurante entrega nesta morada",
  nobody_here_hint: "Tente outra morada ou outra hora, ou escolha a recolha.",
  pick_up: "Mudar para recolha",
  nobody_like_this: "Nenhum restaurante corresponde aos filtros",
  only_stated: "Os filtros de alergénios omitem os pratos sem informação sobre alergénios.",
  no_filters: "Limpar",
  none_liked: "Ainda sem favoritos",
  none_liked_hint: "Toque no coração de um restaurante para o guardar aqui.",
};
