import { speak } from "../speak.ts";
import { de } from "./de.ts";
import { en } from "./en.ts";
import { es } from "./es.ts";
import { fr } from "./fr.ts";
import { pt } from "./pt.ts";

/** Texts about the sizes of orders and the limits of vehicles. */
export const v = speak({ de, en, es, fr, pt });
