import assert from "node:assert/strict";
import { test } from "node:test";
import { ALARM_MS, failed, heard, look, silentSince } from "./life.ts";

const NOON = Date.parse("2026-03-01T12:00:00Z");
const SECOND_MS = 1_000;

/** Simulates a tablet that checks the connection every second. */
const passTo = (from: number, to: number) => {
  for (let at = from; at <= to; at += SECOND_MS) look(at);
};

test("connection counts as lost after a minute without data, until there is data again", () => {
  heard(NOON);
  passTo(NOON, NOON + ALARM_MS - SECOND_MS);
  assert.equal(silentSince.value, undefined);
  look(NOON + ALARM_MS);
  assert.equal(silentSince.value, NOON);
  heard(NOON + ALARM_MS + SECOND_MS);
  look(NOON + ALARM_MS + SECOND_MS);
  assert.equal(silentSince.value, undefined);
});

test("tablet that was asleep first waits for new data", () => {
  heard(NOON);
  passTo(NOON, NOON + SECOND_MS);
  const awake = NOON + 8 * 3_600_000;
  passTo(awake, awake + 14 * SECOND_MS);
  assert.equal(silentSince.value, undefined);
  look(awake + 15 * SECOND_MS);
  assert.notEqual(silentSince.value, undefined);
});

test("hidden tab whose timers run once a minute sounds the alarm after failed attempts", () => {
  const start = NOON + 24 * 3_600_000;
  look(start);
  heard(start);
  failed(start + SECOND_MS);
  look(start + ALARM_MS);
  assert.equal(silentSince.value, start);
  look(start + 2 * ALARM_MS);
  assert.equal(silentSince.value, start, "an alarm that the staff has noted does not start again");
});

test("attempt that fails right after sleep does not sound the alarm at once", () => {
  const start = NOON + 48 * 3_600_000;
  look(start);
  heard(start);
  const awake = start + 3_600_000;
  failed(awake);
  passTo(awake, awake + 14 * SECOND_MS);
  assert.equal(silentSince.value, undefined);
});
