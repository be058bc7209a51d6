import { speak } from "../speak.ts";
import { de } from "./de.ts";
import { en } from "./en.ts";
import { es } from "./es.ts";
import { fr } from "./fr.ts";
import { pt } from "./pt.ts";

/** Names of the commands in the audit log. Each begins with its subject, so that they sort by it. */
export const t = speak({ de, en, es, fr, pt });
