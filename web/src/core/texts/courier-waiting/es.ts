import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  title: "Entregas disponibles",
  take: "Aceptar entrega",
  take_back: "Recuperarla",
  gone: "Esta entrega ya no está libre. Quizá otro repartidor fue más rápido.",
  silent:
    "Su teléfono no envió la ubicación durante varios minutos. Durante la entrega, mantenga esta aplicación en pantalla o use un rastreador.",
  no_progress:
    "Pasó mucho tiempo sin acercarse o sin recoger la comida. Esto baja su puntuación de calidad.",
  kitchen_late:
    "El restaurante se retrasa, así que queda libre para otras entregas. Su puntuación de calidad no cambia.",
  removed: "El soporte dará esta entrega a otro repartidor.",
  shift_ended: "Su turno terminó antes de recoger la comida.",
  end_shift: "Devolver y terminar el turno",
  end_shift_detail:
    "Al terminar el turno devuelve todo lo que no ha recogido. Aún debe entregar lo que lleva en la bolsa.",
};
