import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  portions: { one: "{count} Portion", other: "{count} Portionen" },
  large_order: "Großbestellung: {count} Portionen",
  portion: "Eine Portion ist ein Hauptgericht oder fünf Dosen.",
  load: {
    one: "Jeweils eine Bestellung mit bis zu {portions}.",
    other: "Bis zu {count} Bestellungen zugleich, zusammen {portions}.",
  },
  range: "Bis zu {kitchen} zum Restaurant und {door} von dort zum Ziel.",
  size: "Größe der Bestellung: {portions}",
  too_large: "Die Bestellung ist zu groß.",
  too_far: "Der Weg ist zu weit.",
  no_room: "Kein Platz neben den anderen Bestellungen.",
};
