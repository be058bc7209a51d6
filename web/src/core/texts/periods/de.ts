import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  period: "Zeitraum",
  today: "Heute",
  yesterday: "Gestern",
  week: "Diese Woche",
  last_week: "Letzte Woche",
  month: "Dieser Monat",
  last_month: "Letzter Monat",
  always: "Gesamte Zeit",
  other: "Anderer Zeitraum",
  from: "Erster Tag",
  to: "Letzter Tag",
  reversed: "Der letzte Tag liegt vor dem ersten.",
  too_long: "Wählen Sie höchstens {count} Tage.",
  csv: "CSV herunterladen",
};
