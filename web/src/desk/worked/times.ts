/** Converts between the times of a shift and the fields in which an operator corrects them. */

import type { ShiftTimes } from "../../core/schema.ts";
import { localOf, momentOf } from "../../core/time/local.ts";
import { DAY_MS, firstAfter } from "../../core/time/shifts.ts";

export type Clocks = { from: string; until: string };
export type Typed = Clocks & { date: string; breaks: Clocks[] };

export const typedOf = (times: ShiftTimes, zone: string): Typed => {
  const clocks = (it: Clocks) => ({
    from: localOf(it.from, zone)[1],
    until: localOf(it.until, zone)[1],
  });
  const breaks = (times.breaks ?? []).map(clocks);
  return { date: localOf(times.from, zone)[0], ...clocks(times), breaks };
};

/**
 * Reads the fields. Each time lies within a day after the start. One that shows the minute of a
 * `known` moment is that moment, with its seconds and on its side of a change of the clocks.
 */
export const timesOf = (typed: Typed, known: string[], zone: string): ShiftTimes => {
  const from =
    known.find((at) => localOf(at, zone).join() === [typed.date, typed.from].join()) ??
    momentOf(typed.date, typed.from, zone);
  const start = Date.parse(from);
  const after = (earlier: string, clock: string) =>
    known.find((at) => {
      const fits = Date.parse(at) > Date.parse(earlier) && Date.parse(at) <= start + DAY_MS;
      return fits && localOf(at, zone)[1] === clock;
    }) ?? firstAfter(Date.parse(earlier), clock, zone);
  const breaks = typed.breaks
    .map((it) => {
      const begins = after(from, it.from);
      return { from: begins, until: after(begins, it.until) };
    })
    .sort((one, other) => Date.parse(one.from) - Date.parse(other.from));
  return { from, until: after(from, typed.until), breaks };
};

export const secondsOf = ({ from, until }: Clocks) =>
  (Date.parse(until) - Date.parse(from)) / 1_000;

/** Whether the breaks lie within the shift, one after the other. */
export const hasOrder = ({ from, until, breaks = [] }: ShiftTimes): boolean =>
  [from, ...breaks.flatMap((it) => [it.from, it.until]), until]
    .map(Date.parse)
    .every((at, place, all) => at >= (all[place - 1] ?? at));
