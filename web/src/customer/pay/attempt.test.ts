import assert from "node:assert/strict";
import { test } from "node:test";
import { giveStorage, json, madeUpNode, refusal } from "../../../tests/made-up-node.ts";
import { isRefused } from "../../core/api/call-error.ts";
import { knowNodes } from "../../core/api/nodes.ts";
import { startSession } from "../../core/login/session.ts";
import { finish, openAttempt, placeOrder } from "./attempt.ts";

const kept = giveStorage();
const login = { account_id: "acc_1", access: "a", refresh: "r", ends_at: Date.now() + 1e9 };
const wanted = { restaurant_id: "res_1", body: { quote_id: "quo_1", expected_total: 2_500 } };
const placed = json(201, { order_id: "ord_1" });
const attempts = () => [...kept.keys()].filter((name) => name.endsWith(".attempt"));
const begin = () => {
  kept.clear();
  kept.set("fd.fd.login", JSON.stringify(login));
  startSession();
};

test("double tap places only one order", async (t) => {
  begin();
  const { url, asked } = await madeUpNode(t, placed);
  knowNodes([url]);
  const both = await Promise.all([placeOrder(wanted), placeOrder(wanted)]);
  assert.deepEqual(
    both.map(({ order_id }) => order_id),
    ["ord_1", "ord_1"],
  );
  assert.equal(asked.length, 1);
  assert.deepEqual(attempts(), []);
});

test("key is stored before the first request and used again after a lost answer", async (t) => {
  begin();
  const seen: string[] = [];
  const { url, asked } = await madeUpNode(
    t,
    (answer) => {
      seen.push(...attempts());
      answer.destroy();
    },
    refusal(503, "verdict_unknown", { retry_after_ms: 1 }),
    placed,
  );
  knowNodes([url]);
  assert.equal((await placeOrder(wanted)).order_id, "ord_1");
  assert.equal(seen.length, 1, "the attempt was not on the device yet");
  const keys = new Set(asked.map(({ headers }) => headers["idempotency-key"]));
  const bodies = new Set(asked.map(({ body }) => body));
  assert.deepEqual([asked.length, keys.size, bodies.size], [3, 1, 1]);
});

test("order without an answer continues after the page was reloaded", async (t) => {
  begin();
  const { url, asked } = await madeUpNode(t, placed);
  knowNodes([url]);
  const before = { ...wanted, key: "k1", account: "acc_1", begun_at: Date.now() - 20_000 };
  kept.set("fd.fd.attempt", JSON.stringify(before));
  const open = openAttempt();
  assert.ok(open);
  assert.equal((await finish(open)).order_id, "ord_1");
  assert.equal(asked[0]?.headers["idempotency-key"], "k1");
  kept.set("fd.fd.attempt", JSON.stringify({ ...before, account: "acc_2" }));
  assert.equal(openAttempt(), undefined, "somebody else began this");
});

test("rejected order ends the attempt, and the next order has a new key", async (t) => {
  begin();
  const { url, asked } = await madeUpNode(t, refusal(409, "slot_full"), placed);
  knowNodes([url]);
  await assert.rejects(placeOrder(wanted), (error) => isRefused(error, "slot_full"));
  assert.deepEqual(attempts(), []);
  await placeOrder(wanted);
  const [first, second] = asked.map(({ headers }) => headers["idempotency-key"]);
  assert.notEqual(first, second);
});
