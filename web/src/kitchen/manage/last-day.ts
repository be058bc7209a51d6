/** Checks the last day of a closing or a coupon. */

import { timeZone } from "../../core/format.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { now } from "../../core/time/clock.ts";
import { dateAt } from "./period.ts";

/** Reason why a period cannot end on this date. `undefined` if it can, or if it has no end. */
export const lastDayFault = (first: string, last: string): string | undefined => {
  if (!last) return undefined;
  if (last < first) return m("before_first");
  return last < dateAt(now(), timeZone()) ? m("day_over") : undefined;
};
