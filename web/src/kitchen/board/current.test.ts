import "fake-indexeddb/auto";
import assert from "node:assert/strict";
import { test } from "node:test";
import { giveStorage, json, madeUpNode } from "../../../tests/made-up-node.ts";
import { madeOrder } from "../../../tests/stand-in/kitchen/orders.ts";
import type { Order } from "../../core/schema.ts";

giveStorage();
const { knowNodes } = await import("../../core/api/nodes.ts");
const { orders, takeTickets } = await import("./current.ts");

const [one, two, three] = ["AAA1", "BBB2", "CCC3"].map((number, at) =>
  madeOrder(number, {}, Date.now() + at * 1_000),
) as [Order, Order, Order];
const stream = (index: number, rows: Order[], changed?: Order[]) =>
  takeTickets(orders.content(), rows, {
    index,
    changed: changed?.map(({ order_id: id }) => id),
    orders: rows,
    cancellations: [],
    has_more: false,
  });

test("changed tickets replace or remove theirs, and a complete list replaces all", () => {
  stream(1, [two, one]);
  const ready = { ...one, state: "ready" } as const;
  stream(2, [ready, three], [one, three]);
  assert.deepEqual(orders.content().value, [three, two, ready]);
  stream(3, [], [two]);
  assert.deepEqual(orders.content().value, [three, ready]);
  stream(4, [two]);
  assert.deepEqual(orders.content().value, [two]);
});

test("a ticket that comes between two pages of the list stays", async (t) => {
  stream(9, [two, one]);
  const first = json(200, { data: [two], next_cursor: "c" }, { "Fd-Index": "10" });
  const node = await madeUpNode(t, first, (answer, asked) => {
    stream(11, [three], [three]);
    json(200, { data: [one] }, { "Fd-Index": "12" })?.(answer, asked);
  });
  knowNodes([node.url]);
  await orders.refresh();
  assert.deepEqual(orders.content().value, [three, two, one]);
});
