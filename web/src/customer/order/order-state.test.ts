import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { t as states } from "../../core/texts/customer/index.ts";
import { t } from "../../core/texts/customer-order/index.ts";
import { isLate, kindsFor } from "./claims.ts";
import { happeningOf, isOver } from "./order-state.ts";
import { openUntil, stepOf } from "./progress.ts";

/** Reads the states that the server defines, in the form in which the API sends them. */
const statesOf = (file: string, name: string): string[] => {
  const source = readFileSync(`../domain/src/${file}`, "utf8");
  const [, body = ""] = new RegExp(`pub enum ${name} \\{([^}]*)\\}`).exec(source) ?? [];
  const names = body.replace(/\/\/.*/g, "").match(/\w+/g) ?? [];
  return names.map((word) => word.replace(/(?<=.)[A-Z]/g, (c) => `_${c}`).toLowerCase());
};

test("page has a text for every state of an order", () => {
  const orders = statesOf("ordering/order/status.rs", "OrderState");
  const deliveries = [undefined, ...statesOf("delivering/delivery/mod.rs", "DeliveryState")];
  const payments = statesOf("finance/payment/mod.rs", "PaymentStatus");
  assert.ok(orders.length >= 11 && deliveries.length >= 15 && payments.length >= 13);
  for (const state of orders) {
    for (const delivery_state of deliveries) {
      for (const payment_state of payments) {
        for (const fulfilment of ["delivery", "pickup"]) {
          const order = { state, delivery_state, payment_state, fulfilment } as Parameters<
            typeof happeningOf
          >[0];
          const happening = happeningOf(order);
          assert.ok(t.find(`now_${happening}`), `now_${happening}`);
          assert.ok(states.find(`is_${happening}`), `is_${happening}`);
        }
      }
    }
  }
});

test("order moves through its steps from placing to delivery", () => {
  const walk = [
    [{ state: "placed" }, undefined],
    [{ state: "accepted", delivery_state: "offering" }, 0],
    [{ state: "preparing", delivery_state: "assigned" }, 1],
    [{ state: "handed_off", delivery_state: "picked_up" }, 2],
    [{ state: "handed_off", delivery_state: "at_door" }, 3],
    [{ state: "completed", delivery_state: "delivered" }, 4],
  ] as const;
  for (const [states, step] of walk) {
    const order = { payment_state: "authorized", fulfilment: "delivery", ...states } as const;
    assert.equal(stepOf(happeningOf(order)), step, order.state);
  }
});

const order = (minutesLate: number) => {
  const came = "2026-03-01T20:00:00.000Z";
  const to = new Date(Date.parse(came) - minutesLate * 60_000).toISOString();
  const timeline = [
    { what: "delivery.delivered", at: came },
    { what: "order.completed", at: came },
  ];
  return { state: "completed", promised: { from: to, to }, timeline } as Parameters<
    typeof kindsFor
  >[0];
};

test("complaints, tips and ratings are possible for a limited time", () => {
  const hour = 3_600_000;
  const can = openUntil(order(0));
  const at = Date.parse("2026-03-01T20:00:00.000Z");
  assert.deepEqual([can.tips(at + 23 * hour), can.tips(at + 25 * hour)], [true, false]);
  assert.deepEqual([can.claims(at + 47 * hour), can.claims(at + 49 * hour)], [true, false]);
  assert.deepEqual(
    [can.rating(at + 29 * 24 * hour), can.rating(at + 31 * 24 * hour)],
    [true, false],
  );
  assert.equal(isOver({ state: "preparing" }), false);
});

test("order counts as late only if it comes more than 20 minutes after the promised time", () => {
  assert.equal(isLate(order(20)), false);
  assert.equal(isLate(order(21)), true);
  assert.ok(!kindsFor(order(5)).includes("late"));
  assert.ok(kindsFor(order(30)).includes("late"));
  assert.deepEqual(kindsFor({ ...order(30), state: "cancelled" }), ["never_came"]);
});
