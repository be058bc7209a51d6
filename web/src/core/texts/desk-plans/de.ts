import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  planned_ago: "Geplant: {ago}",
  unplanned: {
    one: "Für eine Lieferung gibt es keinen Kurier",
    other: "Für {count} Lieferungen gibt es keinen Kurier",
  },
  no_plans: "Kein Kurier hat einen Stopp",
  no_plans_detail:
    "Pläne erscheinen hier, wenn eine Küche eine Bestellung annimmt und ein Kurier im Dienst ist.",
  unavailable: "Die Pläne sind nicht verfügbar",
  map_of_plan: "Stopps von {name}",
  show_plan: "Auf der Karte zeigen: {name}",
  stop_pickup: "{number} abholen",
  stop_drop: "{number} liefern",
  is_accepted: "Angenommen",
  is_offered: "Angeboten",
  is_planned: "Geplant",
  waits_at: "Vorschlag: bis {time} bei {name} warten",
  why: "Warum dieser Kurier",
  from_offer: "Diese Kuriere wurden für das Angebot um {time} verglichen.",
  from_join: "Um {time} zu einer anderen Lieferung aus demselben Restaurant hinzugefügt.",
  from_swap: "Zwei Kuriere haben um {time} Lieferungen dieses Restaurants getauscht.",
  from_plan: "Noch wurde niemand gefragt. Der Plan von {time} kann sich ändern.",
  no_reasons: "Für diese Lieferung gibt es keinen Vergleich der Kuriere.",
  at_door: "an der Tür um {time}",
  verdict_chosen: "Gewählt",
  verdict_dearer: "Alle Kunden zusammen würden {time} länger warten.",
  verdict_no_place: "Sie passt nicht zwischen die anderen Stopps.",
  verdict_declined: "Hat diese Lieferung abgelehnt oder verloren.",
  verdict_unfit: "Nicht im Dienst, pausiert oder ohne aktuellen Standort.",
  not_asked: "Noch wurde kein Kurier gefragt.",
  not_planned: "Kein Kurier ist eingeplant. Ist jemand im Dienst und sendet den Standort?",
};
