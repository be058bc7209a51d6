import { speak } from "../speak.ts";
import { de } from "./de.ts";
import { en } from "./en.ts";
import { es } from "./es.ts";
import { fr } from "./fr.ts";
import { pt } from "./pt.ts";

/** Texts that link to the terms, or to the reason of a ban, at a login. */
export const t = speak({ de, en, es, fr, pt });
