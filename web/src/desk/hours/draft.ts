/** Changes of the rota that are not saved yet, and the couriers that the coming hours would have. */

import type { ComingHour, ComingHours, CourierRota, Hours, NextShift } from "../../core/schema.ts";
import { localOf } from "../../core/time/local.ts";
import { type Rota, shiftsOf } from "../../core/time/rota.ts";
import { HOUR_MS, iso } from "../../core/time/shifts.ts";
import { DAYS } from "../../core/time/week.ts";
import { same } from "../parts/merge.ts";

/** Changed rotas by courier, each with the version that it replaces. */
export type Edits = Record<string, Rota & { version: number }>;
export type Weeks = Record<string, Hours>;

/** Days from today for which the server announces a rota's shifts. */
export const DAYS_AHEAD = 8;
/** Time from the start of this hour for which the server counts a shift without an end. */
const OPEN_ENDED_MS = 3 * HOUR_MS;
/** Moments of an hour at which the server counts the couriers. */
const QUARTERS_MS = [1, 3, 5, 7].map((eighth) => (eighth * HOUR_MS) / 8);

export const isSameWeek = (one: Hours, other: Hours) =>
  DAYS.every((day) => same(one[day] ?? [], other[day] ?? []));

/** Adds a courier's rota to the edits. One that equals the saved rota is no edit. */
export const withRota = (edits: Edits, saved: CourierRota, { week, days_off }: Rota): Edits => {
  const { [saved.courier_id]: before, ...others } = edits;
  if (isSameWeek(week, saved.week) && same(days_off, saved.days_off)) return others;
  const version = before?.version ?? saved.version;
  return { ...others, [saved.courier_id]: { week, days_off, version } };
};

/** Replaces all weeks: by those given, and else by the saved ones. Days off stay. */
export const withWeeks = (edits: Edits, couriers: CourierRota[], weeks: Weeks): Edits =>
  couriers.reduce((all, saved) => {
    const { days_off } = edits[saved.courier_id] ?? saved;
    return withRota(all, saved, { week: weeks[saved.courier_id] ?? saved.week, days_off });
  }, edits);

type Span = [from: number, until: number];
const spanOf = ({ from, until }: NextShift): Span => [Date.parse(from), Date.parse(until)];
const without = (spans: Span[], others: Span[]) =>
  spans.filter((span) => !others.some((other) => same(span, other)));

/**
 * Corrects the server's count of couriers by the difference that the edits make. Single shifts and
 * running ones stay, and a shift of the draft that overlaps a single one is left out.
 */
export const hoursWith = (
  edits: Edits,
  couriers: CourierRota[],
  coming: ComingHours,
  { now: clock, zone }: { now: number; zone: string },
): ComingHour[] => {
  if (Object.keys(edits).length === 0) return coming.hours;
  // The server's first hour decides which day it is.
  const first = Date.parse(coming.hours[0]?.from ?? "");
  const now = Math.max(clock, first);
  const spansIn = (rota: Rota) =>
    shiftsOf(rota, localOf(iso(now), zone)[0], DAYS_AHEAD, zone).map(spanOf);
  const openEnd = first + OPEN_ENDED_MS;
  const all = couriers.map((saved) => {
    const live = coming.couriers.find((it) => it.courier_id === saved.courier_id);
    const assumed = live?.state === "working" ? openEnd : 0;
    const running: Span = [0, live?.shift_until ? Date.parse(live.shift_until) : assumed];
    const announced = saved.shifts.map(spanOf).slice(live?.state === "absent" ? 1 : 0);
    const before = [running, ...announced];
    const edit = edits[saved.courier_id];
    if (!edit) return { before, after: before };
    const [old, next] = [spansIn(saved), spansIn(edit)];
    const kept = without(announced, without(old, next));
    const isNew = ([from, until]: Span) =>
      from >= now && kept.every((it) => it[1] <= from || until <= it[0]);
    return { before, after: [running, ...kept, ...without(next, old).filter(isNew)] };
  });
  const fewest = (hour: string, when: "before" | "after") =>
    Math.min(
      ...QUARTERS_MS.map((ms) => Math.max(Date.parse(hour) + ms, now)).map(
        (at) => all.filter((it) => it[when].some(([from, to]) => from <= at && at < to)).length,
      ),
    );
  return coming.hours.map((hour) => {
    const more = fewest(hour.from, "after") - fewest(hour.from, "before");
    return { ...hour, couriers_there: Math.max(0, hour.couriers_there + more) };
  });
};
