import assert from "node:assert/strict";
import { test } from "node:test";
import { pointOf } from "./profile.ts";

test("coordinates are read as map apps write them", () => {
  for (const typed of [
    "41.15, -8.61",
    "41,15; −8,61",
    "(41,15, -8,61)",
    "/@41.15,-8.61,17z",
    "#map=17/41.15/-8.61",
  ]) {
    assert.deepEqual(pointOf(typed), { lat: 41.15, lng: -8.61 }, typed);
  }
  for (const typed of ["", "41.15", "Rua 4", "141.15, 8.61"])
    assert.equal(pointOf(typed), undefined);
});
