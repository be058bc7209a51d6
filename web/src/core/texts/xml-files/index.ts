import { speak } from "../speak.ts";
import { de } from "./de.ts";
import { en } from "./en.ts";
import { es } from "./es.ts";
import { fr } from "./fr.ts";
import { pt } from "./pt.ts";

/** Texts that say which detail an XML file lacks, by the `why` of the error. */
export const t = speak({ de, en, es, fr, pt });
