import { speak } from "../speak.ts";
import { de } from "./de.ts";
import { en } from "./en.ts";
import { es } from "./es.ts";
import { fr } from "./fr.ts";
import { pt } from "./pt.ts";

/** Texts about deliveries that wait for a courier, and those that a courier has lost. */
export const w = speak({ de, en, es, fr, pt });
