import "fake-indexeddb/auto";
import assert from "node:assert/strict";
import { test } from "node:test";
import { giveStorage, json, madeUpNode } from "../../../tests/made-up-node.ts";
import type { Assigned } from "../../core/schema.ts";

giveStorage();
const { knowNodes } = await import("../../core/api/nodes.ts");
const { assignments, refresh, takeWork } = await import("./assignments.ts");
const { memories } = await import("./memory.ts");

test("an answer that the stream has overtaken removes no delivery from the phone", async (t) => {
  const none = { courier_id: "cou_1", online: true, offers: [], deliveries: [] };
  const delivery = { order_id: "ord_1", stops: [] as Assigned["stops"] } as Assigned;
  const node = await madeUpNode(t, (answer, asked) => {
    takeWork({ index: 11, assignments: { ...none, deliveries: [delivery] } });
    json(200, none, { "Fd-Index": "10" })?.(answer, asked);
  });
  knowNodes([node.url]);
  await refresh();
  assert.deepEqual(assignments().value?.deliveries, [delivery]);
  assert.deepEqual(Object.keys(memories.value), ["ord_1"]);
});
