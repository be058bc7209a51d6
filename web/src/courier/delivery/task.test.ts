import assert from "node:assert/strict";
import { test } from "node:test";
import { wayTo } from "../../core/device/way-to.ts";
import type { Order, ProofNeeded } from "../../core/schema.ts";
import { NOTHING } from "../work/memory.ts";
import { arrivedAt, needsOf, signOf, type Task } from "./task.ts";

const door = { lat: 43.556, lng: -5.912 };
const task = (proof: ProofNeeded[], more: Partial<Task> = {}): Task => ({
  delivery: {
    delivery_id: "dlv_1",
    number: "K7P2",
    distance_m: 900,
    order_id: "ord_1",
    fence: 1,
    state: "at_door",
    ready_at: "",
    proof,
    stops: [{ kind: "drop", point: door }],
  },
  memory: NOTHING,
  ...more,
});
const order = (more: Partial<Order>) => more as Order;

test("only the proofs that an order needs are requested at the door", () => {
  assert.deepEqual(needsOf(task([])), []);
  assert.deepEqual(needsOf(task(["pin", "age_check"])), ["age_check", "pin"]);
  const cash = order({ payment_state: "cash_due" });
  assert.deepEqual(needsOf(task(["signature"], { order: cash })), ["cash", "signature"]);
  assert.deepEqual(needsOf(task(["age_check"], { order: cash })), ["age_check", "cash"]);
});

test("far from the door a photo is required if there is no other proof", () => {
  const here = { lat: 43.56, lng: -5.912 };
  assert.deepEqual(needsOf(task([], { here })), ["photo"]);
  assert.deepEqual(needsOf(task(["pin"], { here })), ["pin"]);
  assert.deepEqual(needsOf(task([], { here: door })), []);
});

test("after the last wrong PIN a photo is required instead", () => {
  const memory = { ...NOTHING, tries_left: 0 };
  assert.deepEqual(needsOf(task(["pin"], { memory })), ["photo"]);
  assert.deepEqual(needsOf(task(["pin"], { memory: { ...memory, tries_left: 1 } })), ["pin"]);
});

test("proof that the server has requested later is required too", () => {
  const memory = { ...NOTHING, needed: ["photo"] };
  assert.deepEqual(needsOf(task([], { memory })), ["photo"]);
});

test("name and address of a restaurant are separated, even if the name has a comma", () => {
  const stop = { kind: "pickup", point: door, label: "Sal, Mar y Sol, Calle Mayor 3" } as const;
  const named = order({ restaurant_name: "Sal, Mar y Sol" });
  assert.deepEqual(signOf(stop, named), ["Sal, Mar y Sol", "Calle Mayor 3"]);
  assert.deepEqual(signOf(stop), ["Sal", "Mar y Sol, Calle Mayor 3"]);
});

test("waiting time starts with the arrival on this phone, else with that in the order", () => {
  const at = "2026-03-02T19:40:00.000Z";
  const step = {
    at: "2026-03-02T19:50:00.000Z",
    occurred_at: at,
    what: "delivery.at_door",
  } as const;
  const timed = order({ timeline: [step] });
  assert.equal(arrivedAt(task([], { order: timed })), Date.parse(at));
  assert.equal(arrivedAt(task([], { order: timed, memory: { ...NOTHING, at_door: 7 } })), 7);
});

test("link opens the navigation in the phone's own map app", () => {
  const stop = { kind: "drop", point: door, label: "Rua do Sol 1 & 2" } as const;
  assert.equal(
    wayTo(stop, "Android"),
    "geo:43.556,-5.912?q=43.556,-5.912(Rua%20do%20Sol%201%20%26%202)",
  );
  assert.equal(wayTo(stop, "iPhone"), "maps:?daddr=43.556,-5.912");
});
