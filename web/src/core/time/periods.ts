/** Periods of whole days in the city's time zone. Dates have the form `2026-03-29`. */

import { dayBeginsHour, times, timeZone } from "../format.ts";
import { now } from "./clock.ts";
import { localOf, momentOf } from "./local.ts";

export const PERIODS = ["today", "yesterday", "week", "last_week", "month", "last_month"] as const;
export type PeriodName = (typeof PERIODS)[number];
/** First and last day, both included. */
export type Days = { from: string; to: string };

const DAY_MS = 86_400_000;

/** True if a date field has a usable date. While its year is typed, it has dates such as 0020. */
export const isDay = (date: string): boolean =>
  /^2\d{3}-\d\d-\d\d$/.test(date) && !Number.isNaN(Date.parse(date));

/** Date of the day that began at the last such hour. */
export const today = (hour = dayBeginsHour.value): string => {
  const [date, clock] = localOf(new Date(now()).toISOString(), timeZone());
  return plusDays(date, Number.parseInt(clock, 10) < hour ? -1 : 0);
};

export const plusDays = (date: string, days: number): string =>
  new Date(Date.parse(date) + days * DAY_MS).toISOString().slice(0, 10);

export const lengthOf = ({ from, to }: Days): number =>
  (Date.parse(to) - Date.parse(from)) / DAY_MS + 1;

const dayStart = () => `${String(dayBeginsHour.value).padStart(2, "0")}:00`;
const firstOfMonth = (date: string) => `${date.slice(0, 8)}01`;

/** Days of a named period, which end on `day` at the latest. Weeks begin on Monday. */
export const daysOf = (name: PeriodName, day = today()): Days => {
  const monday = plusDays(day, -((new Date(day).getUTCDay() + 6) % 7));
  const endOfLastMonth = plusDays(firstOfMonth(day), -1);
  return {
    today: { from: day, to: day },
    yesterday: { from: plusDays(day, -1), to: plusDays(day, -1) },
    week: { from: monday, to: day },
    last_week: { from: plusDays(monday, -7), to: plusDays(monday, -1) },
    month: { from: firstOfMonth(day), to: day },
    last_month: { from: firstOfMonth(endOfLastMonth), to: endOfLastMonth },
  }[name];
};

/**
 * Earlier period to compare with: the same weekdays a week before, the month before a whole month,
 * or as many days. `undefined` for a period that has not ended, whose figures still grow.
 */
export const daysBefore = (days: Days, day = today()): Days | undefined => {
  const { from, to } = days;
  if (to >= day) return undefined;
  if (from === firstOfMonth(to) && plusDays(to, 1).endsWith("-01")) return daysOf("last_month", to);
  const back = -Math.max(lengthOf(days), 7);
  return { from: plusDays(from, back), to: plusDays(to, back) };
};

/** Timestamps of the start of the first day and the end of the last. */
export const instantsOf = ({ from, to }: Days, zone = timeZone()): Days => ({
  from: momentOf(from, dayStart(), zone),
  to: momentOf(plusDays(to, 1), dayStart(), zone),
});

const CALENDAR = {
  long: { dateStyle: "long" },
  weekday: { weekday: "short", day: "numeric", month: "short" },
  short: { day: "numeric", month: "short" },
  month: { month: "short", year: "numeric" },
} as const;

/** Formats a date without a time, such as `2026-03-02`, or the range from it to another one. */
export const calendar = (from: string, style: keyof typeof CALENDAR = "long", to = from): string =>
  times(`calendar ${style}`, CALENDAR[style], "UTC").formatRange(new Date(from), new Date(to));

/** First day on which a new commission has been known for 15 whole days. */
export const afterNotice = (): string => plusDays(today(0), 16);
