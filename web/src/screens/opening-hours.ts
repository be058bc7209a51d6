/** Formats the opening hours of one day. */

import { times } from "../core/format.ts";
import { t } from "../core/texts/hours/index.ts";

/** Returns "12:00-16:00", "12:00 PM-4:00 PM" or "Open all day". Empty for a closed day. */
export const rangesText = (ranges: string[]): string => {
  if (ranges.some((it) => /^00:00-(00|24):00$/.test(it))) return t("all_day");
  const format = times("opens", { hour: "numeric", minute: "2-digit" }, "UTC");
  const local = (clock: string) => format.format(new Date(`2000-01-01T${clock}Z`));
  const text = ranges.join(", ");
  return format.resolvedOptions().hour12 ? text.replace(/\d\d:\d\d/g, local) : text;
};
