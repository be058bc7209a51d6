import assert from "node:assert/strict";
import { test } from "node:test";
import { boundsOfDate, dateAt } from "./period.ts";

const MADRID = "Europe/Madrid";

test("day begins at midnight in the time zone of the city, also when the clocks change", () => {
  assert.equal(dateAt(Date.parse("2026-07-15T22:30:00Z"), MADRID), "2026-07-16");
  assert.deepEqual(boundsOfDate("2026-03-29", MADRID), {
    from: "2026-03-28T23:00:00.000Z",
    to: "2026-03-29T22:00:00.000Z",
  });
});
