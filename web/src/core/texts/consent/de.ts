import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  consent_terms: "Wenn Sie fortfahren, akzeptieren Sie unsere {link}.",
  consent_privacy: "Bitte lesen Sie unsere {link}.",
  read_why: "Grund lesen",
};
