import { speak } from "../speak.ts";
import { de } from "./de.ts";
import { en } from "./en.ts";
import { es } from "./es.ts";
import { fr } from "./fr.ts";
import { pt } from "./pt.ts";

/** Texts for reporting reviews and deciding about them. */
export const r = speak({ de, en, es, fr, pt });
