import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  payer_name: "Name des Kontoinhabers",
  payer_email: "E-Mail-Adresse",
  payer_phone: "Telefonnummer, die Ihre Bank kennt",
  payer_code: "Sechsstelliger Code aus Ihrer Bank-App",
  check: "Bitte prüfen: {field}",
  at_once: "Sie zahlen sofort. Lehnt das Restaurant ab, kommt das Geld von selbst zurück.",
  go_on: "Weiter zu {name}",
  in_bank_app: "Öffnen Sie Ihre Bank-App und bestätigen Sie die Zahlung dort.",
  paid_already: "Schon bezahlt? Es geht weiter, sobald Ihre Bank es uns meldet.",
  other_way: "Anders bezahlen",
  not_completed: "Die Zahlung mit {name} wurde nicht abgeschlossen.",
  unowed:
    "Sie erhalten {amount} über {name} zurück, weil diese Bestellung den Betrag nicht verwendet hat. Das kann einige Tage dauern.",
  new_total:
    "Zahlen Sie die ganze neue Summe. Ihre erste Zahlung kommt dann zurück, was einige Tage dauern kann.",
  result_waiting: "Ihre Bank hat die Zahlung noch nicht bestätigt",
  result_paid: "Ihre Zahlung ist angekommen",
  result_failed: "Die Zahlung ist nicht erfolgt",
  result_returned: "Diese Zahlung wurde nicht verwendet und geht an Sie zurück",
  go_back:
    "Um die Bestellung zu verfolgen, wechseln Sie zu der App oder dem Browser, in dem Sie bestellt haben.",
  show_here: "Anmelden und hier ansehen",
  twice:
    "Wenn Sie schon bezahlt haben, warten Sie bitte. Eine zweite Zahlung kommt erst nach Tagen zurück.",
  finish_change: "Wenn Sie die Bestellung ändern wollten, schließen Sie das dort ab.",
  comes_back: "Was Sie bezahlt haben und nicht schulden, kommt von selbst zurück.",
};
