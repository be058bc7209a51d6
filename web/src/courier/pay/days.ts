/** Start of days and weeks in the time zone of the city, whatever the time zone of the phone is. */

import { dayBeginsHour } from "../../core/format.ts";
import { ahead } from "../../core/time/local.ts";

const DAY_MS = 86_400_000;

/** Milliseconds by which the city's day is ahead of a day in UTC, at this moment. */
const aheadOf = (at: number, zone: string): number =>
  ahead(at, zone) - dayBeginsHour.value * 3_600_000;

/**
 * Returns the start of the city's day at this moment, or of a day that many days later or earlier.
 */
export const dayStart = (at: number, zone: string, days = 0): number => {
  const local = Math.floor((at + aheadOf(at, zone)) / DAY_MS) * DAY_MS + days * DAY_MS;
  // The clocks may have changed between both moments.
  const guess = local - aheadOf(at, zone);
  return local - aheadOf(guess, zone);
};

/** Returns the start of the Monday before this moment, or that of a later or earlier week. */
export const monday = (at: number, zone: string, weeks = 0): number => {
  const weekday = new Date(at + aheadOf(at, zone)).getUTCDay();
  return dayStart(at, zone, -((weekday + 6) % 7) + weeks * 7);
};
