import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  nobody: "Ahora no hay repartidores disponibles.",
  nobody_then: "No hay repartidores a la hora elegida.",
  busy: "Los repartidores están ocupados y la entrega tarda más.",
  too_large: "Este pedido es demasiado grande para los repartidores disponibles.",
  too_far: "Esta entrega queda demasiado lejos para los repartidores disponibles.",
  split: "Puede dividirlo en pedidos más pequeños.",
  may_wait:
    "Puede pedir igualmente, pero la espera puede ser larga. Si no encontramos repartidor, no paga nada.",
  updates: "Esta página se actualiza en cuanto podamos entregar.",
  deliver_at: "Entregar más tarde: {day}, {time}",
  arrives: "Llegada: {window}",
  other_ways: "Ver otras opciones",
  ready: "Su comida está lista.",
  waits_for_courier: "Estamos buscando un repartidor.",
  waits_for_signal: "No tenemos señal de su repartidor.",
  uncertain: "hora aproximada",
  free_from: "Si sigue así a las {time}, puede cancelar sin coste.",
  cancel_free: "Cancelar sin coste",
};
