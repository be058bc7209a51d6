/** Converts opening hours between input fields and the API. "18:00-02:00" ends on the next day. */

import type { Hours } from "../../core/schema.ts";

import { DAYS, type Day, dayName } from "../../core/time/week.ts";

export { DAYS, dayName };

/** Start and end of a range, in the format of time fields. */
export type Range = { from: string; to: string };
export type Week = Record<Day, Range[]>;

const rangeOf = (text: string): Range => {
  const [from = "", to = ""] = text.split("-");
  // Time fields do not support 24:00.
  return { from, to: to === "24:00" ? "00:00" : to };
};
const textOf = ({ from, to }: Range): string => `${from}-${to === "00:00" ? "24:00" : to}`;

export const rangesOf = (texts: string[] | null | undefined): Range[] => (texts ?? []).map(rangeOf);
/** Converts ranges to the format of the API. Incomplete ranges are left out. */
export const textsOf = (ranges: Range[]): string[] =>
  ranges.filter(({ from, to }) => from && to).map(textOf);

export const eachDay = <T>(of: (day: Day) => T) =>
  Object.fromEntries(DAYS.map((day) => [day, of(day)])) as Record<Day, T>;

export const weekOf = (hours: Hours | null | undefined): Week =>
  eachDay((day) => rangesOf(hours?.[day]));
export const hoursOf = (week: Week): Hours => eachDay((day) => textsOf(week[day]));
