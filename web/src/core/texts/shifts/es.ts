import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  until_when: "¿Hasta cuándo trabaja?",
  other_time: "Otra hora",
  until_time: "Hasta: {time}",
  end: "Fin del turno",
  end_hint: "El turno termina solo a esa hora. Las entregas aceptadas se completan.",
  no_end: "Sin hora de fin",
  next: "Próximo turno",
  next_hint: "El turno empieza al activarlo en la aplicación de reparto.",
  not_announced: "Sin anunciar",
  is_due: "Es la hora de su turno. Actívelo abajo.",
  day: "Día",
  from: "Desde",
  until: "Hasta",
  next_day: "Al día siguiente",
  save: "Guardar",
  withdraw: "Anular turno",
  enter_time: "Indique una hora.",
  bad_day: "Elija un día de las próximas dos semanas.",
  has_passed: "Esa hora ya pasó. Elija una posterior.",
  ends_soon: "Su turno termina pronto: {time}.",
  extend_by: "Trabajar {time} más",
  keep_end: "Vale",
  has_ended: "Su turno ha terminado.",
  finish_work: "Complete las entregas aceptadas.",
};
