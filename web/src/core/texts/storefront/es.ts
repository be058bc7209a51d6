import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  all_closed: "Estos restaurantes están cerrados",
  all_closed_hint: "El primero abre {day} a las {time}. Elija uno y pida para más tarde.",
  no_restaurants: "Aún no hay restaurantes aquí",
  come_back: "Vuelva a visitarnos pronto.",
  register: "Registre su restaurante",
  address_first: "Escriba su dirección para ver quién le entrega",
  no_pickup_here: "No hay restaurantes cerca. Pruebe con otra dirección.",
  no_position: "Usar esta dirección sin mi ubicación",
  no_position_hint:
    "Su ubicación ayuda al repartidor a encontrarle. Sin ella se aplican los tiempos y tarifas del centro.",
  no_position_note: "Siga la dirección, no el punto del mapa.",
  allergens_kept: "Añadido a su filtro de alérgenos: {allergens}",
  fee_unknown: "Indique su dirección para ver el coste de envío",
  free_from: "gratis desde {amount}",
  info: "Info",
  sample_hint: "Los platos, precios y alérgenos son inventados y no proceden de este restaurante.",
  sample_blocked: "Aún no puede pedir aquí.",
  hours_guessed: "Este horario es una estimación. El restaurante no lo ha confirmado.",
  run_by: "Datos legales",
  vat_id: "NIF: {id}",
  offer_until: "hasta el {date}",
  offer_use: "Usar",
  offer_kept: "Añadido",
  share: "Compartir",
  link_copied: "Enlace copiado",
  link_not_copied: "Copie el enlace de la barra de direcciones del navegador.",
};
