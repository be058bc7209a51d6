import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  nobody: "Zurzeit ist kein Kurier verfügbar.",
  nobody_then: "Zur gewählten Zeit ist kein Kurier verfügbar.",
  busy: "Unsere Kuriere sind ausgelastet, die Lieferung dauert länger.",
  too_large: "Diese Bestellung ist für die verfügbaren Kuriere zu groß.",
  too_far: "Dieser Weg ist für die verfügbaren Kuriere zu weit.",
  split: "Sie können sie in kleinere Bestellungen aufteilen.",
  may_wait:
    "Sie können trotzdem bestellen, warten aber vielleicht lange. Findet sich kein Kurier, zahlen Sie nichts.",
  updates: "Diese Seite aktualisiert sich, sobald wir liefern können.",
  deliver_at: "Später liefern: {day}, {time}",
  arrives: "Ankunft: {window}",
  other_ways: "Andere Möglichkeiten zeigen",
  ready: "Ihr Essen ist fertig.",
  waits_for_courier: "Wir suchen einen Kurier.",
  waits_for_signal: "Wir haben kein Signal von Ihrem Kurier.",
  uncertain: "grobe Schätzung",
  free_from: "Ändert sich das bis {time} nicht, können Sie kostenlos stornieren.",
  cancel_free: "Kostenlos stornieren",
};
