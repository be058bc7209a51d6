import assert from "node:assert/strict";
import { test } from "node:test";
import { directionsOf } from "../../../tests/stand-in/routes.ts";
import { placeAt } from "../../../tests/stand-in/streets.ts";
import { callOf, type Leg, legsOf, metresToTurn, type Progress, progressOn } from "./guidance.ts";

/** 300 m to the east, then 200 m to the south. */
const points = [placeAt(0, 0), placeAt(300, 200)];
const leg = legsOf(directionsOf(points), points)[0] as Leg;

const ride = (on: Leg, ...places: [x: number, y: number][]) =>
  places.reduce<Progress | undefined>(
    (before, place) => progressOn(on, placeAt(...place), before),
    undefined,
  ) as Progress;
const about = (metres: number) => Math.round(metres / 10) * 10;

test("next turn is the first one ahead, with its distance along the route", () => {
  const before = ride(leg, [100, 10]);
  assert.equal(before.turn?.instruction, "Turn right onto Calle de la Sal");
  assert.deepEqual([about(metresToTurn(before)), about(before.left_m)], [200, 400]);
  const after = ride(leg, [100, 10], [305, 50]);
  assert.deepEqual([after.turn?.type, about(metresToTurn(after))], ["arrive", 150]);
  assert.ok(after.rest.every(({ lng }) => lng > placeAt(290, 0).lng));
});

test("turn is announced at the start of its street and again shortly before it", () => {
  assert.match(callOf(ride(leg, [0, 0]))?.text ?? "", /^In 300 metres/);
  assert.equal(callOf(ride(leg, [150, 0])), callOf(ride(leg, [0, 0])));
  assert.match(callOf(ride(leg, [270, 0]))?.text ?? "", /^Turn right/);
  assert.equal(callOf(ride(leg, [270, -60])), undefined);
});

test("courier is off the route after three positions beside it, or one far from it", () => {
  assert.ok(!ride(leg, [50, 60], [60, 60]).isOff);
  assert.ok(!ride(leg, [50, 60], [60, 60], [70, 0], [80, 60]).isOff);
  assert.ok(ride(leg, [50, 60], [60, 60], [70, 60]).isOff);
  assert.ok(ride(leg, [50, -200]).isOff);
});

test("courier who rides back along the line is off the route", () => {
  assert.ok(!ride(leg, [200, 0], [190, 0], [180, 0], [175, 0]).isOff);
  assert.ok(ride(leg, [200, 0], [150, 0], [140, 0], [130, 0]).isOff);
});

test("position on a street that the route uses twice stays on the current part", () => {
  const line = [placeAt(0, 0), placeAt(300, 0), placeAt(300, 8), placeAt(0, 8)];
  const back: Leg = { line, turns: [] };
  assert.equal(about(ride(back, [80, 0], [100, 6]).along_m), 100);
  assert.equal(about(ride(back, [280, 0], [300, 4], [260, 8], [200, 2]).along_m), 410);
});

test("courier in a building beside the road is on the route", () => {
  const inside = placeAt(0, -90);
  const [fromInside] = legsOf(directionsOf(points), [inside, placeAt(300, 200)]);
  assert.equal(ride(fromInside as Leg, [0, -90]).misses, 0);
});

test("estimate without a map is a straight line and has no turns", () => {
  assert.deepEqual(legsOf(directionsOf(points, "estimate"), points), [{ line: points, turns: [] }]);
});
