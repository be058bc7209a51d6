import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  title: "Freie Lieferungen",
  take: "Übernehmen",
  take_back: "Wieder übernehmen",
  gone: "Diese Lieferung ist nicht mehr frei. Vielleicht war ein anderer Kurier schneller.",
  silent:
    "Ihr Handy hat mehrere Minuten keinen Standort gesendet. Lassen Sie bei einer Lieferung diese App sichtbar oder eine Tracker-App laufen.",
  no_progress:
    "Sie sind lange nicht näher gekommen oder haben das Essen nicht abgeholt. Das senkt Ihre Qualitätspunkte.",
  kitchen_late:
    "Das Restaurant verspätet sich, daher sind Sie frei für andere Lieferungen. Ihre Qualitätspunkte bleiben gleich.",
  removed: "Der Support gibt diese Lieferung einem anderen Kurier.",
  shift_ended: "Ihre Schicht endete, bevor Sie das Essen abgeholt haben.",
  end_shift: "Zurückgeben und Schicht beenden",
  end_shift_detail:
    "Mit dem Ende der Schicht geben Sie alles zurück, was Sie noch nicht abgeholt haben. Was in Ihrer Tasche ist, liefern Sie noch aus.",
};
