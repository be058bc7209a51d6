import assert from "node:assert/strict";
import { test } from "node:test";
import type { ComingHours, CourierRota, Hours } from "../../core/schema.ts";
import { hoursWith, withRota } from "./draft.ts";

/** A time on a Monday. */
const at = (time: string) => `2026-03-02T${time}:00.000Z`;
const shift = (from: string, until: string) => ({ from: at(from), until: at(until) });
const rota = { courier_id: "a", version: 3, week: { monday: ["18:00-20:00"] } };
const shifts = [shift("18:00", "20:00"), shift("21:00", "22:00")];
const ana = { ...rota, shifts, days_off: [] } as unknown as CourierRota;
const hours = [0, 1, 1, 0, 1].map((there, n) => ({
  from: at(`${17 + n}:00`),
  couriers_there: there,
}));
const coming = { hours, couriers: [] } as unknown as ComingHours;

const there = (week: Hours, days_off: CourierRota["days_off"] = []) => {
  const clock = { now: Date.parse(at("17:10")), zone: "UTC" };
  const edits = withRota({}, ana, { week, days_off });
  return hoursWith(edits, [ana], coming, clock).map((hour) => hour.couriers_there);
};

test("a draft moves the rota's shift, counts whole hours, and leaves a single shift", () => {
  assert.deepEqual(there({ monday: ["18:30-21:00"] }), [0, 0, 1, 1, 1]);
  assert.deepEqual(there(ana.week, [{ from: "2026-03-02", to: "2026-03-02" }]), [0, 0, 0, 0, 1]);
});

test("a shift that has begun or overlaps a single one is not counted", () => {
  assert.deepEqual(there({ monday: ["17:00-19:00", "20:00-21:30"] }), [0, 0, 0, 0, 1]);
});
