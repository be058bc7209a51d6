import assert from "node:assert/strict";
import { test } from "node:test";
import { assignedOf, ORDER_IDS } from "../../../tests/stand-in/deliveries.ts";
import { planOf } from "../../../tests/stand-in/routes.ts";
import type { Assigned } from "../../core/schema.ts";
import { itineraryOf, type Situation } from "./itinerary.ts";

const [ramen = "", bodega = ""] = ORDER_IDS;
const both = [assignedOf(ramen), assignedOf(bodega)];
const plan = planOf(both);
const kitchenOf = (order_id: string) => assignedOf(order_id).stops[0];

const of = (deliveries: Assigned[], more: Partial<Situation> = {}) =>
  itineraryOf({ deliveries, plan, kitchenOf, ...more });
const stops = (...situation: Parameters<typeof of>) =>
  of(...situation).visits.map(({ kind, number }) => `${kind} ${number}`);

test("stops follow the plan and have its times, even if another stop is nearer", () => {
  const here = kitchenOf(bodega)?.point;
  const { next, visits } = of(both.toReversed(), { here });
  assert.equal(next?.order_id, ramen);
  assert.deepEqual(stops(both, { here }), ["pickup K7P2", "pickup R9TD", "drop R9TD", "drop K7P2"]);
  assert.deepEqual(
    visits.map(({ at }) => at),
    plan.map(({ at }) => at),
  );
});

test("old plan goes on after steps that the server does not know yet", () => {
  const carried = [assignedOf(ramen, "picked_up"), assignedOf(bodega, "picked_up")];
  assert.deepEqual(stops(carried), ["drop R9TD", "drop K7P2"]);
});

test("chosen stop comes first and hides the times, and the plan applies again after it", () => {
  const chosen = of(both).visits[1]?.key;
  assert.deepEqual(stops(both, { chosen }).slice(0, 2), ["pickup R9TD", "pickup K7P2"]);
  assert.ok(of(both, { chosen }).visits.every(({ at }) => at === undefined));
  const later = [assignedOf(ramen), assignedOf(bodega, "picked_up")];
  assert.equal(of(later, { chosen }).next?.order_id, ramen);
});

test("without a plan for all deliveries the nearest stop comes first", () => {
  const more = { plan: planOf([assignedOf(ramen)]), here: kitchenOf(bodega)?.point };
  assert.deepEqual(stops(both, more), ["pickup R9TD", "pickup K7P2", "drop K7P2", "drop R9TD"]);
});

test("food that nobody accepted leads back to its restaurant", () => {
  const [visit, ...others] = of([assignedOf(ramen, "returning")]).visits;
  assert.deepEqual([visit?.kind, visit?.point, others], ["back", kitchenOf(ramen)?.point, []]);
});
