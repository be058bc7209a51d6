import { speak } from "../speak.ts";
import { de } from "./de.ts";
import { en } from "./en.ts";
import { es } from "./es.ts";
import { fr } from "./fr.ts";
import { pt } from "./pt.ts";

/** Texts for making an offer, in the kitchen app and in the desk. */
export const t = speak({ de, en, es, fr, pt });
