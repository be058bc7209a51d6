/** Days of the week, as opening hours name them. */

import { formatTag } from "../format.ts";

export const DAYS = [
  "monday",
  "tuesday",
  "wednesday",
  "thursday",
  "friday",
  "saturday",
  "sunday",
] as const;
export type Day = (typeof DAYS)[number];

/** Name of a weekday in a language. */
export const dayName = (day: Day, language: string, weekday: "long" | "short" = "long"): string => {
  // 1 January 2024 was a Monday.
  const date = new Date(Date.UTC(2024, 0, 1 + DAYS.indexOf(day)));
  return new Intl.DateTimeFormat(formatTag(language), { weekday, timeZone: "UTC" }).format(date);
};
