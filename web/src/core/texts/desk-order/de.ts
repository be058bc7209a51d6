import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  show_contact: "Kontakt anzeigen",
  recorded: "Der Abruf steht im Protokoll.",
  no_contact: "Weder Telefonnummer noch E-Mail sind bekannt.",
  for_order: "für diese Bestellung angegeben",
  confirmed: "bestätigt",
  unconfirmed: "nicht bestätigt",
  cancel_carried:
    "Das Essen ist unterwegs. Stornieren geht jetzt nur bei großer Verspätung. Sonst den Kurier anrufen und ein Problem melden lassen. Danach lässt sich hier über das Essen entscheiden.",
  start_cooking: "Zubereitung beginnen",
  delay: "Verspätung melden",
  sold_out: "Fehlendes Gericht melden",
  for_customer: "Für den Gast antworten",
  for_customer_what: "{dish} fehlt. Nur nach einem Gespräch mit dem Gast antworten.",
  take_instead: "Stattdessen: {dish}",
  new_allergens: "Neue Allergene: {names}",
  leave_out: "Gericht weglassen",
  gateway_silent: "Der Zahlungsanbieter hat nicht geantwortet.",
  gateway_asked: "Der Zahlungsanbieter wurde erneut gefragt.",
};
