import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  report: "Melden",
  report_why: "Was stimmt mit dieser Bewertung nicht?",
  report_hint: "Unser Support entscheidet, ob sie ausgeblendet wird. Dann zählt sie nicht mehr.",
  personal_data: "Private Angaben",
  abuse: "Beleidigung oder Drohung",
  spam: "Werbung oder Spam",
  off_topic: "Betrifft nicht die Bestellung",
  untrue: "Falsche Behauptungen",
  reported: "Gemeldet, wird geprüft",
  kept: "Geprüft: bleibt sichtbar",
  text_hidden: "Text vom Support ausgeblendet",
  reply_hidden: "Antwort vom Support ausgeblendet",
  reply: "Antwort des Restaurants",
  reviews: "Bewertungen",
  show: "Anzeigen",
  list_reported: "Gemeldete Bewertungen",
  list_hidden: "Ausgeblendete Bewertungen und Antworten",
  list_of: "Alle von {name}",
  none: "Keine solchen Bewertungen",
  hide_text: "Text ausblenden",
  keep_text: "Text behalten",
  show_text: "Text wieder zeigen",
  hide_reply: "Antwort ausblenden",
  show_reply: "Antwort wieder zeigen",
  decision_hint:
    "Sie können das später ändern. Eine ausgeblendete Bewertung zählt nicht, und ihr Verfasser erfährt es.",
  reason_hint: "Bleibt im Protokoll. Wiederholen Sie daher keine privaten Angaben.",
  own_matter: "Sie arbeiten in diesem Restaurant. Daher muss jemand anderes entscheiden.",
  decided: "Die Entscheidung ist gespeichert",
};
