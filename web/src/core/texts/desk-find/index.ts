import { speak } from "../speak.ts";
import { de } from "./de.ts";
import { en } from "./en.ts";
import { es } from "./es.ts";
import { fr } from "./fr.ts";
import { pt } from "./pt.ts";

/** Usual words for each page of the desk, apart from its title. Commas separate them. */
export const t = speak({ de, en, es, fr, pt });
