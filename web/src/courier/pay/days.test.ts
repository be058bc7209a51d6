import assert from "node:assert/strict";
import { test } from "node:test";
import { dayBeginsHour } from "../../core/format.ts";
import { dayStart, monday } from "./days.ts";

const ZONE = "Europe/Madrid";
const at = (text: string) => Date.parse(text);
const text = (time: number) => new Date(time).toISOString();

test("day begins at midnight in the time zone of the city", () => {
  assert.equal(text(dayStart(at("2026-07-02T22:30:00Z"), ZONE)), "2026-07-02T22:00:00.000Z");
  assert.equal(text(dayStart(at("2026-07-02T21:59:59Z"), ZONE)), "2026-07-01T22:00:00.000Z");
});

test("day on which the clocks change has 23 or 25 hours", () => {
  const evening = at("2026-03-29T18:00:00Z");
  assert.equal(text(dayStart(evening, ZONE)), "2026-03-28T23:00:00.000Z");
  assert.equal(text(dayStart(evening, ZONE, 1)), "2026-03-29T22:00:00.000Z");
  assert.equal(text(dayStart(at("2026-10-25T20:00:00Z"), ZONE)), "2026-10-24T22:00:00.000Z");
});

test("week begins on Monday", () => {
  const sunday = at("2026-03-08T22:30:00Z");
  assert.equal(text(monday(sunday, ZONE)), "2026-03-01T23:00:00.000Z");
  assert.equal(text(monday(sunday, ZONE, 1)), "2026-03-08T23:00:00.000Z");
  assert.equal(text(monday(at("2026-03-31T10:00:00Z"), ZONE)), "2026-03-29T22:00:00.000Z");
});

test("night before the city's hour belongs to the day and the week before", (t) => {
  dayBeginsHour.value = 5;
  t.after(() => {
    dayBeginsHour.value = 0;
  });
  const night = at("2026-03-30T01:00:00Z");
  assert.equal(text(dayStart(night, ZONE)), "2026-03-29T03:00:00.000Z");
  assert.equal(text(dayStart(night, ZONE, -1)), "2026-03-28T04:00:00.000Z");
  assert.equal(text(monday(night, ZONE)), "2026-03-23T04:00:00.000Z");
});
