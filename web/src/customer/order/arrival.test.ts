import assert from "node:assert/strict";
import { test } from "node:test";
import { span } from "../../core/format.ts";
import { minutesLeft, minutesRange } from "./arrival.ts";

test("restaurant shows the server's window, or one around the minutes of an older node", () => {
  assert.match(minutesRange({ minutes: 28, minutes_from: 24, minutes_to: 37 }), /^24–37\smin$/);
  assert.match(minutesRange({ minutes: 23 }), /^25–35\smin$/);
});

test("minutes until the arrival are shown only if it is ahead and soon", () => {
  const at = "2026-03-02T19:40:00Z";
  const arrival = { from: at, to: at, early: at, likely: at, late: at };
  const before = (minutes: number) => minutesLeft(arrival, Date.parse(at) - minutes * 60_000);
  assert.deepEqual([11.5, 0, -3, 200].map(before), [12, undefined, undefined, undefined]);
  assert.equal(minutesLeft(undefined, 0), undefined);
});

test("window within one minute is shown as one time", () => {
  assert.equal(span("2026-03-02T19:40:05Z", "2026-03-02T19:40:50Z"), "19:40");
});
