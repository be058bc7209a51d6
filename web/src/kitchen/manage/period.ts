/** Local dates in the time zone of the city, with summer time. */

import { ahead } from "../../core/time/local.ts";

/** Midnight of a local date. Day 0 is the last day of the previous month. */
const midnight = (year: number, month: number, day: number, zone: string): number => {
  const plain = Date.UTC(year, month, day);
  const first = plain - ahead(plain, zone);
  // On a day with a change of the clocks, the difference at local midnight can be another one than
  // at midnight UTC.
  return plain - ahead(first, zone);
};

/** Local date of a moment, in the format of date fields. */
export const dateAt = (at: number, zone: string): string =>
  new Date(at + ahead(at, zone)).toISOString().slice(0, 10);

/** Start and end of a local date such as `2026-03-01`. */
export const boundsOfDate = (date: string, zone: string) => {
  const [year = 0, month = 1, day = 1] = date.split("-").map(Number);
  const at = (d: number) => new Date(midnight(year, month - 1, d, zone)).toISOString();
  return { from: at(day), to: at(day + 1) };
};
