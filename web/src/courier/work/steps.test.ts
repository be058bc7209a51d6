import assert from "node:assert/strict";
import { test } from "node:test";
import type { Assigned, Assignments, CourierStatus } from "../../core/schema.ts";
import { moved, nextOf, numberOf } from "./steps.ts";

const kitchen = { lat: 43.551, lng: -5.919 };
const door = { lat: 43.556, lng: -5.912 };
const delivery = (order_id: string, state: Assigned["state"] = "assigned"): Assigned => ({
  delivery_id: `dlv_${order_id}`,
  order_id,
  fence: 3,
  number: "K7P2",
  distance_m: 900,
  proof: [],
  state,
  ready_at: "2026-03-02T19:20:00Z",
  stops: [
    { kind: "pickup", point: kitchen, label: "Ramen Bar, Calle Mayor 3" },
    { kind: "drop", point: door, label: "Calle del Faro 12" },
  ],
});
const work = (...deliveries: Assigned[]): Assignments => ({
  courier_id: "cou_1",
  online: true,
  offers: [],
  deliveries,
});
const step = (status: CourierStatus, fence = 3) => ({ order_id: "ord_1", fence, status });

test("waiting steps are applied, and picked-up food has no restaurant as its next stop", () => {
  const [after] = moved(work(delivery("ord_1")), [step("at_store"), step("picked_up")]).deliveries;
  assert.equal(after?.state, "picked_up");
  assert.deepEqual(
    after?.stops.map(({ kind }) => kind),
    ["drop"],
  );
});

test("step that the server knows already does not move a delivery back", () => {
  const [after] = moved(work(delivery("ord_1", "at_door")), [step("at_store")]).deliveries;
  assert.equal(after?.state, "at_door");
});

test("last step ends only the delivery that it is about", () => {
  const both = work(delivery("ord_1", "at_door"), delivery("ord_2"));
  const left = moved(both, [step("delivered")]).deliveries;
  assert.deepEqual(
    left.map(({ order_id }) => order_id),
    ["ord_2"],
  );
});

test("steps of an earlier assignment do not apply when the delivery is assigned again", () => {
  assert.equal(moved(work(delivery("ord_1")), [step("dropped", 2)]).deliveries.length, 1);
});

test("next stop is the chosen one, else the current one, else the nearest", () => {
  const far = delivery("ord_1");
  const near = { ...delivery("ord_2", "picked_up"), stops: delivery("ord_2").stops.slice(1) };
  assert.equal(nextOf([far, near], door)?.order_id, "ord_2");
  assert.equal(nextOf([far, near], door, "ord_1")?.order_id, "ord_1");
  const there: Assigned = { ...far, state: "at_store" };
  assert.equal(nextOf([near, there], door)?.order_id, "ord_1");
  assert.equal(nextOf([far, near])?.order_id, "ord_1", "without a position in the city's order");
  assert.equal(nextOf([]), undefined);
});

test("short number of an order is the end of its id", () => {
  assert.equal(numberOf("ord_0004hnq5w1k60vy4q8d3j2m7zc"), "M7ZC");
});
