import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  period: "Periodo",
  today: "Hoy",
  yesterday: "Ayer",
  week: "Esta semana",
  last_week: "Semana pasada",
  month: "Este mes",
  last_month: "Mes pasado",
  always: "Todas las fechas",
  other: "Otro periodo",
  from: "Primer día",
  to: "Último día",
  reversed: "El último día es anterior al primero.",
  too_long: "Elija como máximo {count} días.",
  csv: "Descargar CSV",
};
