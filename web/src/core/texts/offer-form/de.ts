import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  kind: "Art des Rabatts",
  percent: "Prozent",
  fixed: "Fester Betrag",
  free_delivery: "Gratis Lieferung",
  discount: "Rabatt",
  up_to: "Höchster Rabatt je Bestellung",
  add: "Angebot anlegen",
  about:
    "Kunden erhalten es ohne Code. Jede Bestellung erhält nur das Angebot, das am meisten spart.",
  automatic: "Ohne Code",
  template: "Art des Angebots",
  two_for_one: "Zwei für eins",
  reduction: "Rabatt auf Gerichte",
  half_delivery: "Halbe Liefergebühr",
  stamp_card: "Stempelkarte",
  welcome: "Für Neukunden",
  off_fee: "Teil der Liefergebühr",
  set: "Gerichte je Gruppe",
  set_hint: "Das günstigste Gericht jeder Gruppe erhält den Rabatt. Bei 100 % ist es gratis.",
  stamps: "Stempel einer vollen Karte",
  stamps_hint:
    "Jede abgeschlossene Bestellung bringt einen Stempel. Eine volle Karte gibt den Rabatt auf die nächste. Diese Zahl lässt sich später nicht ändern.",
  price_rise:
    "Ein Gericht, dessen Preis gestiegen ist, erhält 30 Tage lang keinen öffentlichen Prozentrabatt.",
  categories: "Nur diese Kategorien",
  dishes_hint: "Ohne gewählte Kategorie und ohne Gericht zählen alle Gerichte.",
  find_dish: "Einzelnes Gericht suchen",
  dishes: "Einzelne Gerichte",
  gone: "Nicht mehr auf der Karte",
  days: "Nur an diesen Tagen",
  always: "Ohne Tag und Uhrzeit gilt das Angebot immer.",
  from: "Von",
  to: "Bis",
  both_times: "Geben Sie beide Uhrzeiten ein oder keine.",
  needs_budget: "Geben Sie ein Budget ein, da die Plattform dieses Angebot bezahlt.",
  new_customers: "Neukunden",
  sales: "Umsatz nach Rabatt",
};
