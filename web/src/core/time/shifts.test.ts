import assert from "node:assert/strict";
import { test } from "node:test";
import { firstAfter, iso, nextFullHour } from "./shifts.ts";

test("end of a shift lies past midnight if it must, also when summer time begins", () => {
  const evening = Date.parse("2026-03-28T20:00:00Z");
  assert.equal(firstAfter(evening, "23:30", "Europe/Lisbon"), "2026-03-28T23:30:00.000Z");
  assert.equal(firstAfter(evening, "03:00", "Europe/Lisbon"), "2026-03-29T02:00:00.000Z");
});

test("full hours follow the clocks of the city", () => {
  const at = Date.parse("2026-03-28T20:10:20Z");
  assert.equal(iso(nextFullHour(at, "Asia/Kolkata")), "2026-03-28T20:30:00.000Z");
});
