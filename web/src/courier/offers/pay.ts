/** Names the pay of an offer. */

import { money } from "../../core/format.ts";
import type { Offer } from "../../core/schema.ts";
import { t } from "../../core/texts/shifts/index.ts";
import { assignments } from "../work/assignments.ts";

/** An employee's pay is only the tip. The text is empty if there is nothing to name. */
export const payOf = ({ pay }: Offer): string => {
  if (!assignments().value?.is_employed) return pay ? money(pay) : "";
  return pay?.amount ? t("tip", { amount: money(pay) }) : "";
};
