import { speak } from "../speak.ts";
import { de } from "./de.ts";
import { en } from "./en.ts";
import { es } from "./es.ts";
import { fr } from "./fr.ts";
import { pt } from "./pt.ts";

/** Texts for a restaurant's profile and staff, in the kitchen app and the desk. */
export const r = speak({ de, en, es, fr, pt });
