import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  terms: "AGB",
  privacy: "Datenschutzerklärung",
  imprint: "Impressum",
  consent_terms: "Wenn Sie fortfahren, akzeptieren Sie unsere {link}.",
  consent_privacy: "Bitte lesen Sie unsere {link}.",
  support: "Unser Support",
  seller: "Bestellt über",
  vat_id: "USt-IdNr.",
};
