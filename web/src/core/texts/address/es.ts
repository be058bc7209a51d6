import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  lines: "Calle, número y piso",
  lines_number_first: "Número, calle y piso",
  door: "Puerta",
  pin_hint: "El repartidor va a este punto. Elija una sugerencia o toque el mapa para moverlo.",
  pin_missing: "Elija una dirección sugerida o toque la entrada en el mapa.",
  required: "Este campo es obligatorio.",
  coordinates: "Coordenadas",
  coordinates_hint: "Cópielas de una app de mapas, por ejemplo {example}.",
  use_position: "Usar mi ubicación",
  no_position: "El dispositivo no dio su ubicación. Indique el lugar a mano.",
  pin_old: "El marcador sigue en la dirección anterior. Elija una sugerencia o mueva el marcador.",
  pin_right: "El marcador está bien",
  pin_far: "El marcador está a {distance} de {place}. El repartidor va al marcador.",
  pin_elsewhere: "El marcador está en {place}, que no es esta calle. El repartidor va al marcador.",
  pin_rough: "El mapa solo conoce la calle. Mueva el marcador hasta la puerta.",
  move_pin: "Llevar el marcador allí",
  number_missing: "Añada el número o mueva el marcador hasta la puerta.",
};
