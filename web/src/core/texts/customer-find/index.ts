import { de as firstDe } from "../customer/de.ts";
import { en as firstEn } from "../customer/en.ts";
import { es as firstEs } from "../customer/es.ts";
import { fr as firstFr } from "../customer/fr.ts";
import { pt as firstPt } from "../customer/pt.ts";
import { speak } from "../speak.ts";
import { de } from "./de.ts";
import { en } from "./en.ts";
import { es } from "./es.ts";
import { fr } from "./fr.ts";
import { pt } from "./pt.ts";

/** The texts of `customer`, and those that the customer's first page does not need. */
export const t = speak({
  de: { ...firstDe, ...de },
  en: { ...firstEn, ...en },
  es: { ...firstEs, ...es },
  fr: { ...firstFr, ...fr },
  pt: { ...firstPt, ...pt },
});
