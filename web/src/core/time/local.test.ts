import assert from "node:assert/strict";
import { test } from "node:test";
import { day } from "../format.ts";
import { localOf, momentOf } from "./local.ts";

test("local date and time are converted correctly in summer and in winter", () => {
  const madrid = "Europe/Madrid";
  assert.equal(momentOf("2026-01-15", "18:30", madrid), "2026-01-15T17:30:00.000Z");
  assert.equal(momentOf("2026-07-15", "18:30", madrid), "2026-07-15T16:30:00.000Z");
  // On this day the clocks go forward at 02:00.
  assert.equal(momentOf("2026-03-29", "00:00", madrid), "2026-03-28T23:00:00.000Z");
  assert.equal(momentOf("2026-03-30", "00:00", madrid), "2026-03-29T22:00:00.000Z");
  assert.equal(momentOf("2026-03-01", "00:00", "America/Sao_Paulo"), "2026-03-01T03:00:00.000Z");
});

test("time is shown in the time zone of the city", () => {
  assert.deepEqual(localOf("2026-07-15T22:30:00.000Z", "Europe/Madrid"), ["2026-07-16", "00:30"]);
  assert.deepEqual(localOf("2026-01-15T23:59:59.000Z", "UTC"), ["2026-01-15", "23:59"]);
});

test("dates are calculated whatever order and signs the browser shows them with", (t) => {
  const { prototype } = Intl.DateTimeFormat;
  const { formatToParts } = prototype;
  t.mock.getter(prototype, "format", () => () => "shown in some way");
  t.mock.method(prototype, "formatToParts", function (this: Intl.DateTimeFormat, at: number) {
    return formatToParts.call(this, at).reverse();
  });
  assert.equal(momentOf("2026-07-15", "00:30", "Europe/Madrid"), "2026-07-14T22:30:00.000Z");
  assert.equal(day(Date.now() + 86_400_000), "tomorrow");
});
