import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  period: "Période",
  today: "Aujourd’hui",
  yesterday: "Hier",
  week: "Cette semaine",
  last_week: "Semaine dernière",
  month: "Ce mois-ci",
  last_month: "Mois dernier",
  always: "Toutes les dates",
  other: "Autre période",
  from: "Premier jour",
  to: "Dernier jour",
  reversed: "Le dernier jour précède le premier.",
  too_long: "Choisissez {count} jours au plus.",
  csv: "Télécharger en CSV",
};
