import assert from "node:assert/strict";
import { test } from "node:test";
import { hasOrder, timesOf, typedOf } from "./times.ts";

const ZONE = "Europe/Madrid";
/** It ends at the first 02:30 of the night in which the clocks go back. */
const times = { from: "2026-10-24T18:00:12.345Z", until: "2026-10-25T00:30:59.000Z", breaks: [] };
const known = [times.from, times.until];
const typed = typedOf(times, ZONE);

test("times that are not changed keep their exact value", () => {
  assert.deepEqual(timesOf(typed, known, ZONE), times);
  const shorter = { ...times, until: "2026-10-24T21:00:00.000Z" };
  assert.deepEqual(timesOf({ ...typed, until: "23:00" }, known, ZONE), shorter);
});

test("a break may pass midnight, but not the end of its shift", () => {
  const breaks = [{ from: "23:50", until: "00:10" }];
  const paused = timesOf({ ...typed, breaks }, known, ZONE);
  assert.equal(paused.breaks?.[0]?.until, "2026-10-24T22:10:00.000Z");
  assert.ok(hasOrder(paused));
  assert.ok(!hasOrder(timesOf({ ...typed, breaks, until: "00:00" }, known, ZONE)));
});
