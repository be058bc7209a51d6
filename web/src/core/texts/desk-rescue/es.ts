import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  title: "Ayudar con esta entrega",
  waiting:
    "El restaurante aún no ha aceptado el pedido. Después se podrá ofrecer a los repartidores.",
  hand_over: "Enviar a otro repartidor",
  hand_over_what:
    "El primer repartidor espera con la comida y su turno termina. El segundo recibe el pago y la propina.",
  hand_over_done: "Buscando un repartidor para el relevo.",
  remake: "Preparar de nuevo",
  remake_what:
    "El restaurante cobra las dos comidas y el cliente paga una vez. La plataforma asume el resto.",
  remake_done: "Se ha pedido al restaurante que lo prepare de nuevo.",
  call_kitchen: "Pregunte antes al restaurante si está a punto de cerrar.",
  cancel: "Cancelar sin coste",
  cancel_what: "El cliente no paga nada. La plataforma paga al restaurante si ya ha empezado.",
  lost_what:
    "El cliente no paga nada y el restaurante cobra. Para el repartidor cuenta como entrega perdida, sin pago.",
  pay: "Pagar {amount} por el viaje en vano",
  place: "Punto de encuentro",
  place_hint:
    "El marcador parte de la última ubicación del repartidor. Toque el mapa para elegir otro lugar.",
  place_unknown:
    "Se desconoce la ubicación del repartidor. Toque el punto de encuentro en el mapa.",
  note: "Dirección o indicaciones",
  anybody: "Elegir automáticamente",
  call: "Llamar a un repartidor",
  passed: "ya se le ofreció",
  fit_has_food: "tiene la comida",
  fit_assigned: "ha aceptado",
  fit_asked: "tiene la oferta ahora",
  fit_free: "libre",
  fit_busy: "tiene otra entrega",
  fit_unreachable: "sin señal",
  fit_too_far: "demasiado lejos para el vehículo",
  fit_too_large: "demasiado grande para el vehículo",
  fit_no_room: "ahora no puede llevar más",
  fit_off_shift: "fuera de turno",
};
