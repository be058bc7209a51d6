/** Finds the coming hours in which couriers are missing. */

import type { ComingHour, NextShift } from "../../core/schema.ts";
import { HOUR_MS, iso } from "../../core/time/shifts.ts";

export type Gap = NextShift & { missing: number };

export const missingIn = (hour: ComingHour): number =>
  Math.max(0, hour.couriers_needed - hour.couriers_there);

/** Joins neighbouring hours that lack couriers. `missing` is that of the worst hour. */
export const gapsOf = (hours: ComingHour[]): Gap[] => {
  const gaps: Gap[] = [];
  for (const hour of hours.filter(missingIn)) {
    const before = gaps.at(-1)?.until === hour.from ? gaps.pop() : undefined;
    gaps.push({
      from: before?.from ?? hour.from,
      until: iso(Date.parse(hour.from) + HOUR_MS),
      missing: Math.max(before?.missing ?? 0, missingIn(hour)),
    });
  }
  return gaps;
};
