import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  terms: "AGB",
  privacy: "Datenschutzerklärung",
  imprint: "Impressum",
  support: "Unser Support",
  seller: "Bestellt über",
  vat_id: "USt-IdNr.",
  decisions: "Entscheidungen und Meldungen",
  ranking: "Reihenfolge und Bewertungen",
};
