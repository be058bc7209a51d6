/** Checks whether a time is within weekly opening hours, in the time zone of the city. */

import { timeZone } from "../../core/format.ts";
import type { Hours } from "../../core/schema.ts";
import { ahead } from "../../core/time/local.ts";
import { DAYS } from "../../core/time/week.ts";

const DAY_MINUTES = 1_440;

/** Weekday, from 0 for Monday, and minute of the day in the time zone of the city. */
export const localMinute = (at: number): { day: number; minute: number } => {
  const local = new Date(at + ahead(at, timeZone()));
  const minute = local.getUTCHours() * 60 + local.getUTCMinutes();
  return { day: (local.getUTCDay() + 6) % 7, minute };
};

const minuteOf = (clock = "") => {
  const [hour, minute] = clock.split(":").map(Number);
  return (hour ?? 0) * 60 + (minute ?? 0);
};

/**
 * Whether a time is within these hours. A range that ends after midnight belongs to the day on
 * which it begins.
 */
export const isWithin = (hours: Hours, at: number): boolean => {
  const { day, minute } = localMinute(at);
  const has = (place: number, now: number) =>
    (hours[DAYS[place % 7] ?? "monday"] ?? []).some((range) => {
      const [from, to] = range.split("-").map(minuteOf);
      const end = (to ?? 0) <= (from ?? 0) ? (to ?? 0) + DAY_MINUTES : (to ?? 0);
      return now >= (from ?? 0) && now < end;
    });
  return has(day, minute) || has(day + 6, minute + DAY_MINUTES);
};
