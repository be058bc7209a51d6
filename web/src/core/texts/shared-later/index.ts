import { de as firstDe } from "../shared/de.ts";
import { en as firstEn } from "../shared/en.ts";
import { es as firstEs } from "../shared/es.ts";
import { fr as firstFr } from "../shared/fr.ts";
import { pt as firstPt } from "../shared/pt.ts";
import { speak } from "../speak.ts";
import { de } from "./de.ts";
import { en } from "./en.ts";
import { es } from "./es.ts";
import { fr } from "./fr.ts";
import { pt } from "./pt.ts";

/** The texts of `shared`, and those that the customer's first page does not need. */
export const shared = speak({
  de: { ...firstDe, ...de },
  en: { ...firstEn, ...en },
  es: { ...firstEs, ...es },
  fr: { ...firstFr, ...fr },
  pt: { ...firstPt, ...pt },
});
