import assert from "node:assert/strict";
import { test } from "node:test";
import { daysBefore, daysOf, instantsOf, type PeriodName } from "./periods.ts";

const span = (name: PeriodName, day: string) => Object.values(daysOf(name, day)).join(" ");

test("weeks begin on Monday, and periods cross the end of a year", () => {
  assert.equal(span("week", "2026-03-29"), "2026-03-23 2026-03-29");
  assert.equal(span("week", "2026-03-30"), "2026-03-30 2026-03-30");
  assert.equal(span("last_week", "2026-03-29"), "2026-03-16 2026-03-22");
  assert.equal(span("yesterday", "2026-01-01"), "2025-12-31 2025-12-31");
  assert.equal(span("last_month", "2026-01-05"), "2025-12-01 2025-12-31");
  assert.equal(span("last_month", "2028-03-31"), "2028-02-01 2028-02-29");
});

test("only ended periods are compared, with the same weekdays or the month before", () => {
  const day = "2026-04-10";
  const before = (name: PeriodName) => daysBefore(daysOf(name, day), day);
  assert.equal(before("week"), undefined);
  assert.deepEqual(before("yesterday"), { from: "2026-04-02", to: "2026-04-02" });
  assert.deepEqual(before("last_week"), { from: "2026-03-23", to: "2026-03-29" });
  assert.deepEqual(before("last_month"), { from: "2026-02-01", to: "2026-02-28" });
});

test("day on which the clocks change has 23 hours", () => {
  assert.deepEqual(instantsOf({ from: "2026-03-29", to: "2026-03-29" }, "Europe/Madrid"), {
    from: "2026-03-28T23:00:00.000Z",
    to: "2026-03-29T22:00:00.000Z",
  });
});
