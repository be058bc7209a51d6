/** Computes the times of shifts by the clocks of the city. */

import { localOf, momentOf } from "./local.ts";

export const MINUTE_MS = 60_000;
export const HOUR_MS = 60 * MINUTE_MS;
export const DAY_MS = 24 * HOUR_MS;

export const iso = (at: number): string => new Date(at).toISOString();

/** First moment after `start` at which the clocks show a time such as `01:30`. */
export const firstAfter = (start: number, time: string, zone: string): string => {
  const [date] = localOf(iso(start), zone);
  const sameDay = momentOf(date, time, zone);
  if (Date.parse(sameDay) > start) return sameDay;
  return momentOf(iso(Date.parse(date) + DAY_MS).slice(0, 10), time, zone);
};

/** First full hour of the clocks after a moment. */
export const nextFullHour = (at: number, zone: string): number => {
  const minute = Number(localOf(iso(at), zone)[1].slice(3));
  return at - (at % MINUTE_MS) + (60 - minute) * MINUTE_MS;
};
