import { speak } from "../speak.ts";
import { de } from "./de.ts";
import { en } from "./en.ts";
import { es } from "./es.ts";
import { fr } from "./fr.ts";
import { pt } from "./pt.ts";

/** Texts of a restaurant's own business: couriers on request, phone orders, own deliveries and its page. */
export const t = speak({ de, en, es, fr, pt });
