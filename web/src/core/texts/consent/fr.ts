import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  consent_terms: "En continuant, vous acceptez nos {link}.",
  consent_privacy: "Lisez notre {link}.",
  read_why: "Lire le motif",
};
