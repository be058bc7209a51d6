import { speak } from "../speak.ts";
import { de } from "./de.ts";
import { en } from "./en.ts";
import { es } from "./es.ts";
import { fr } from "./fr.ts";
import { pt } from "./pt.ts";

/** Texts about weekly shifts and hours worked, for couriers and operators. */
export const t = speak({ de, en, es, fr, pt });
