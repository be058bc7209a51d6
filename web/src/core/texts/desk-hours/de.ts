import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  stops: "Stopps",
  hours: "Nächste Stunden",
  period: "Zeitraum",
  next_hours: "{count} Stunden",
  no_gap: "In diesen Stunden gibt es genug Kuriere.",
  gap: { one: "{when}: Ein Kurier fehlt", other: "{when}: Bis zu {count} Kuriere fehlen" },
  hour: "Stunde",
  orders: "Erwartete Bestellungen",
  couriers: "Kuriere da / nötig",
  scheduled: { one: "{count} vorbestellt", other: "{count} vorbestellt" },
  missing: { one: "{count} fehlt", other: "{count} fehlen" },
  unknown: "noch unbekannt",
  basis_weeks: "Lieferungen werden nach demselben Wochentag der letzten Wochen geschätzt.",
  basis_days: "In der ersten Woche werden Lieferungen nach den bisherigen Tagen geschätzt.",
  basis_last_hour: "Am ersten Tag werden Lieferungen nach der letzten Stunde geschätzt.",
  basis_nothing:
    "Stunden ohne Erfahrungswerte brauchen einen Kurier, solange ein Restaurant geöffnet ist.",
  measured: "Ein Kurier braucht hier etwa {time} je Lieferung.",
  assumed: "Bis zu den ersten Lieferungen wird mit {time} je Lieferung gerechnet.",
  counting:
    "Je Stunde zählt die kleinste Zahl an Kurieren. Eine Schicht ohne Ende zählt in den ersten drei Stunden.",
  who_works: "Wer wann arbeitet",
  nobody_works: "Niemand ist im Dienst oder hat eine Schicht angekündigt.",
  whom_to_call: "Wen Sie anrufen können",
  nobody_to_call: "Es gibt keine weiteren Kuriere. Neue bewerben sich in der Kurier-App.",
  more: { one: "Ein weiterer Kurier", other: "{count} weitere Kuriere" },
  is_absent: "Nicht erschienen",
  is_silent: "Kein Signal",
  is_working: "Im Dienst",
  is_coming: "Erwartet",
  is_off: "Außer Dienst",
  not_counted: "Wird in den Stunden nicht mitgezählt.",
};
