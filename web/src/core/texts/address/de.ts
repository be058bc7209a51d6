import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  lines: "Straße, Hausnummer und Stockwerk",
  lines_number_first: "Hausnummer, Straße und Etage",
  door: "Haustür",
  pin_hint:
    "Der Kurier fährt zu diesem Punkt. Wählen Sie einen Vorschlag oder tippen Sie auf die Karte, um ihn zu versetzen.",
  pin_missing: "Bitte einen Vorschlag wählen oder den Eingang auf der Karte antippen.",
  required: "Bitte ausfüllen.",
  coordinates: "Koordinaten",
  coordinates_hint: "Aus einer Karten-App kopieren, zum Beispiel {example}.",
  use_position: "Meinen Standort verwenden",
  no_position: "Das Gerät nennt keinen Standort. Bitte den Ort von Hand angeben.",
  pin_old:
    "Die Markierung zeigt noch die frühere Adresse. Bitte einen Vorschlag wählen oder sie verschieben.",
  pin_right: "Die Markierung stimmt",
  pin_far: "Die Markierung liegt {distance} von {place} entfernt. Der Kurier fährt zur Markierung.",
  pin_elsewhere:
    "Die Markierung liegt bei {place}, nicht in dieser Straße. Der Kurier fährt zur Markierung.",
  pin_rough: "Die Karte kennt nur die Straße. Bitte die Markierung zur Tür schieben.",
  move_pin: "Markierung dorthin setzen",
  number_missing: "Bitte die Hausnummer ergänzen oder die Markierung zur Tür schieben.",
};
