import { speak } from "../speak.ts";
import { de } from "./de.ts";
import { en } from "./en.ts";
import { es } from "./es.ts";
import { fr } from "./fr.ts";
import { pt } from "./pt.ts";

/** Texts for customer and kitchen about an order that its courier could not finish. */
export const rescued = speak({ de, en, es, fr, pt });
