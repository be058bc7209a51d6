import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  papers: "Belege",
  kind: "Belegart",
  all_kinds: "Alle Belege",
  receipt: "Kaufbeleg",
  credit_note: "Korrekturbeleg",
  commission_invoice: "Provisionsrechnung",
  statement: "Abrechnung",
  download: "{name} herunterladen",
  get_receipt: "Beleg als PDF",
  corrects: "korrigiert {number}",
  no_invoice: "keine Steuerrechnung",
  details_missing:
    "Einige davon sind keine Steuerrechnungen, weil Firmenname, Anschrift oder USt-IdNr. des Unternehmens oder des Restaurants fehlten. Tragen Sie sie für künftige Belege ein.",
  nothing: "Keine Belege gefunden",
  nothing_more:
    "Jede Bestellung, Erstattung und Auszahlung erhält automatisch einen. Provisionsrechnungen folgen nach dem Monatsende.",
  deliveries: "Lieferungen",
  pay_by: "{amount} zahlbar bis {day}",
};
