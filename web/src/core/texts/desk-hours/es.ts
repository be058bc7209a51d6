import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  stops: "Paradas",
  hours: "Próximas horas",
  period: "Periodo",
  next_hours: "{count} horas",
  no_gap: "Hay suficientes repartidores en estas horas.",
  gap: { one: "{when}: falta un repartidor", other: "{when}: faltan hasta {count} repartidores" },
  hour: "Hora",
  orders: "Pedidos previstos",
  couriers: "Repartidores: hay / se necesitan",
  scheduled: { one: "{count} programado", other: "{count} programados" },
  missing: { one: "falta {count}", other: "faltan {count}" },
  unknown: "aún sin datos",
  basis_weeks: "Las entregas se estiman según el mismo día de las últimas semanas.",
  basis_days: "La primera semana, las entregas se estiman según los días anteriores.",
  basis_last_hour: "El primer día, las entregas se estiman según la última hora.",
  basis_nothing:
    "Las horas sin historial necesitan un repartidor mientras haya un restaurante abierto.",
  measured: "Aquí, una entrega ocupa a un repartidor unos {time}.",
  assumed: "Hasta las primeras entregas, se suponen {time} por entrega.",
  counting:
    "Cada hora muestra su mínimo de repartidores. Un turno sin hora de fin cuenta en las tres primeras horas.",
  who_works: "Quién trabaja y cuándo",
  nobody_works: "Nadie está en turno ni ha anunciado uno.",
  whom_to_call: "A quién llamar",
  nobody_to_call: "No hay más repartidores. Los nuevos se inscriben en la aplicación de reparto.",
  more: { one: "Un repartidor más", other: "{count} repartidores más" },
  is_absent: "No ha venido",
  is_silent: "Sin señal",
  is_working: "En turno",
  is_coming: "Previsto",
  is_off: "Fuera de turno",
  not_counted: "No cuenta en las horas.",
};
