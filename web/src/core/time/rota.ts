/** Computes with weekly shifts such as `18:00-01:00`, which may end on the next day. */

import type { CourierRota, Hours, NextShift } from "../schema.ts";
import { momentOf } from "./local.ts";
import { plusDays } from "./periods.ts";
import { firstAfter } from "./shifts.ts";
import { DAYS, type Day } from "./week.ts";

export type Rota = Pick<CourierRota, "week" | "days_off">;

const DAY_MINUTES = 1_440;
const WEEK_MINUTES = 7 * DAY_MINUTES;
const [SHORTEST_MINUTES, LONGEST_MINUTES, SHIFTS_A_DAY] = [15, 720, 3];

/** Splits typed text into ranges, and completes their times: `9-13.30` is `09:00-13:30`. */
export const rangesIn = (text: string): string[] =>
  text
    .replace(/\s*[–-]\s*/g, "-")
    .replace(/\b(\d\d?)(?:[:.](\d+))?\b/g, (_, h, m = "00") => `${h.padStart(2, "0")}:${m}`)
    .split(/[,;\s]+/)
    .filter(Boolean);

const minuteOf = (time: string) => Number(time.slice(0, 2)) * 60 + Number(time.slice(3, 5));

/** Start of each shift in minutes since Monday, and its length. */
const spansOf = (week: Hours) =>
  DAYS.flatMap((day, at) =>
    (week[day] ?? []).map((range) => {
      const [from, until] = [minuteOf(range), minuteOf(range.slice(6))];
      const length = (until - from + DAY_MINUTES) % DAY_MINUTES || DAY_MINUTES;
      return { day, start: at * DAY_MINUTES + from, length };
    }),
  );

export const secondsIn = (week: Hours): number =>
  spansOf(week).reduce((sum, { length }) => sum + length * 60, 0);

/** Names the rule of the server that a day's shifts break. An overlap counts for the later shift. */
export const faultOn = (week: Hours, day: Day): "length" | "number" | "overlap" | undefined => {
  const all = spansOf(week);
  const own = all.filter((span) => span.day === day);
  if (own.length > SHIFTS_A_DAY) return "number";
  if (own.some((it) => it.length < SHORTEST_MINUTES || it.length > LONGEST_MINUTES))
    return "length";
  const beginsInAnother = (one: (typeof all)[number]) =>
    all.some(
      (it) => it !== one && (one.start - it.start + WEEK_MINUTES) % WEEK_MINUTES < it.length,
    );
  return own.some(beginsInAnother) ? "overlap" : undefined;
};

/** Lists the shifts of a rota that begin on `count` days from the date `first`. */
export const shiftsOf = (rota: Rota, first: string, count: number, zone: string): NextShift[] =>
  Array.from({ length: count }, (_, at) => plusDays(first, at))
    .filter((date) => !rota.days_off.some(({ from, to }) => from <= date && date <= to))
    .flatMap((date) =>
      (rota.week[DAYS[(new Date(date).getUTCDay() + 6) % 7] as Day] ?? []).map((range) => {
        const from = momentOf(date, range.slice(0, 5), zone);
        return { from, until: firstAfter(Date.parse(from), range.slice(6), zone) };
      }),
    );

/** Formats a working time: "7:30 h" */
export const workTime = (seconds: number): string => {
  const minutes = Math.round(seconds / 60);
  return `${Math.floor(minutes / 60)}:${`${minutes % 60}`.padStart(2, "0")}\u00a0h`;
};
