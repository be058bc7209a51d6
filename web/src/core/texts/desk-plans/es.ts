import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  planned_ago: "Planificado {ago}",
  unplanned: {
    one: "No hay repartidor para una entrega",
    other: "No hay repartidor para {count} entregas",
  },
  no_plans: "Ningún repartidor tiene paradas",
  no_plans_detail:
    "Los planes aparecen aquí cuando una cocina acepta un pedido y hay un repartidor de turno.",
  unavailable: "Los planes no están disponibles",
  map_of_plan: "Paradas de {name}",
  show_plan: "Mostrar en el mapa: {name}",
  stop_pickup: "Recoger {number}",
  stop_drop: "Entregar {number}",
  is_accepted: "Aceptada",
  is_offered: "Ofrecida",
  is_planned: "Planificada",
  waits_at: "Sugerencia: esperar cerca de {name} hasta las {time}",
  why: "Por qué este repartidor",
  from_offer: "Estos repartidores se compararon para la oferta de las {time}.",
  from_join: "Añadida a las {time} a otra entrega del mismo restaurante.",
  from_swap: "Dos repartidores intercambiaron entregas de este restaurante a las {time}.",
  from_plan: "Aún no se ha preguntado a nadie. El plan de las {time} puede cambiar.",
  no_reasons: "No hay comparación de repartidores para esta entrega.",
  at_door: "en la puerta a las {time}",
  verdict_chosen: "Elegido",
  verdict_dearer: "Entre todos, los clientes esperarían {time} más.",
  verdict_no_place: "No cabe entre sus otras paradas.",
  verdict_declined: "Ha rechazado o perdido esta entrega.",
  verdict_unfit: "Fuera de turno, en pausa o sin ubicación reciente.",
  not_asked: "Aún no se ha preguntado a ningún repartidor.",
  not_planned: "No hay repartidor previsto. ¿Hay alguien de turno que envíe su ubicación?",
};
