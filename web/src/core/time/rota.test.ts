import assert from "node:assert/strict";
import { test } from "node:test";
import { faultOn, rangesIn, secondsIn, shiftsOf } from "./rota.ts";

test("typed times are completed, and a half-typed minute is not guessed", () => {
  assert.deepEqual(rangesIn("9 – 13.30; 19:30-1"), ["09:00-13:30", "19:30-01:00"]);
  assert.deepEqual(rangesIn("18:3-22"), ["18:3-22:00"]);
});

test("shifts over midnight count in full, and overlap the next day, also from Sunday", () => {
  const week = { sunday: ["20:00-02:00"], monday: ["01:00-03:00"], friday: ["18:00-24:00"] };
  assert.equal(secondsIn(week), 14 * 3_600);
  assert.equal(faultOn(week, "monday"), "overlap");
  assert.equal(faultOn({ ...week, monday: ["02:00-03:00"] }, "monday"), undefined);
  assert.equal(faultOn({ monday: ["18:00-18:00"] }, "monday"), "length");
});

test("a rota skips days off, and follows the clocks into summer time", () => {
  const week = { friday: ["18:00-24:00"], saturday: ["22:00-04:00"] };
  const days_off = [{ from: "2026-04-01", to: "2026-04-03" }];
  assert.deepEqual(shiftsOf({ week, days_off }, "2026-03-27", 8, "Europe/Madrid"), [
    { from: "2026-03-27T17:00:00.000Z", until: "2026-03-27T23:00:00.000Z" },
    { from: "2026-03-28T21:00:00.000Z", until: "2026-03-29T02:00:00.000Z" },
  ]);
});
