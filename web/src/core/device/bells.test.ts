import assert from "node:assert/strict";
import { test } from "node:test";
import { type Bell, samplesOf } from "./bells.ts";

const RATE = 8_000;
const BELLS: Bell[] = ["order", "alarm", "hurry", "cancelled", "offer"];

for (const bell of BELLS) {
  test(`sound "${bell}" is loud, within the limit, and repeats without a click`, () => {
    const samples = samplesOf(bell, RATE);
    const loudest = samples.reduce((most, sample) => Math.max(most, Math.abs(sample)), 0);
    assert.ok(loudest > 0.8 && loudest <= 1, `${loudest}`);
    assert.equal(samples[0], 0);
    assert.ok(Math.abs(samples.at(-1) ?? 1) < 0.001);
  });
}
