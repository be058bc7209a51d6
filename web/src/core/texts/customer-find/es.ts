import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  like: "Favorito",
  where_and_when: "Dirección y hora",
  way: "Entrega o recogida",
  when: "¿Cuándo?",
  soon: "Lo antes posible",
  later: "Más tarde",
  day: "Día",
  time: "Hora",
  nobody_here: "Ningún restaurante entrega en esta dirección",
  nobody_here_hint: "Pruebe con otra dirección u otra hora, o elija la recogida.",
  pick_up: "Cambiar a recogida",
  nobody_like_this: "Ningún restaurante coincide con sus filtros",
  only_stated: "Los filtros de alérgenos omiten los platos sin información sobre alérgenos.",
  no_filters: "Quitar filtros",
  none_liked: "Aún no hay favoritos",
  none_liked_hint: "Toque el corazón de un restaurante para guardarlo aquí.",
};
