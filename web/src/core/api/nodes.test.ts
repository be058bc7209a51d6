import assert from "node:assert/strict";
import { test } from "node:test";
import { json, madeUpNode, nobody, refusal } from "../../../tests/made-up-node.ts";
import { CallError } from "./call-error.ts";
import { connection, missed } from "./connection.ts";
import { answer, call, healthOf, knowNodes, loadFile } from "./nodes.ts";
import { explain } from "./problems.ts";

const body = { reason: "too_slow" } as const;
/** Timeout that is long enough for an answer on a busy machine, but short for a test. */
const SOON_MS = 900;
const order = { key: "k1", body, path: { order_id: "ord_1" } };
const cancel = (within_ms?: number, key = order.key) =>
  call("POST /v1/order/{order_id}/cancel", { ...order, key, within_ms });
const kindOf = async (promise: Promise<unknown>) => {
  const error = await promise.then(
    () => undefined,
    (error: unknown) => error,
  );
  assert.ok(error instanceof CallError, String(error));
  return error.failure.kind;
};

test("request is repeated with the same key at the next node if one does not answer", async (t) => {
  const lost = await madeUpNode(t, undefined);
  const good = await madeUpNode(t, refusal(503, "no_leader"), json(200, { index: 7 }));
  knowNodes([await nobody(), lost.url, good.url]);
  assert.deepEqual(await cancel(), { index: 7 });
  const keys = [...lost.asked, ...good.asked].map(({ headers }) => headers["idempotency-key"]);
  assert.deepEqual(keys, ["k1", "k1", "k1", "k1"]);
  await call("GET /v1/me");
  assert.equal(good.asked.length, 3, "the node that answered last is asked first");
});

test("rejected request is not repeated", async (t) => {
  const node = await madeUpNode(t, refusal(409, "restaurant_closed"));
  knowNodes([node.url]);
  assert.equal(await kindOf(cancel()), "refused");
  assert.equal(node.asked.length, 1);
});

test("lost answer to a change is reported as unknown, never as not executed", async (t) => {
  const lost = await madeUpNode(t, undefined);
  knowNodes([lost.url]);
  assert.equal(await kindOf(cancel(SOON_MS)), "unknown");
  assert.equal(await kindOf(call("GET /v1/me", { within_ms: SOON_MS })), "not_done");

  const unsure = await madeUpNode(t, refusal(503, "verdict_unknown"), refusal(503, "no_leader"));
  knowNodes([unsure.url]);
  assert.equal(
    await kindOf(cancel(SOON_MS, "k2")),
    "unknown",
    "a later reason does not take it back",
  );

  const waiting = await madeUpNode(t, refusal(503, "no_leader"));
  knowNodes([waiting.url]);
  assert.equal(await kindOf(cancel(SOON_MS, "k2")), "unknown", "nor does a second tap");
  assert.equal(await kindOf(cancel(SOON_MS)), "not_done");
});

test("page of a proxy and a redirect do not count as answers", async (t) => {
  const proxy = await madeUpNode(t, (answer) => answer.writeHead(502).end("<h1>Bad gateway</h1>"));
  const other = await madeUpNode(t, json(200, "token"));
  const moved = await madeUpNode(t, (a) => a.writeHead(307, { Location: other.url }).end());
  const good = await madeUpNode(t, json(200, { index: 1 }));
  knowNodes([proxy.url, moved.url, good.url]);
  assert.deepEqual(await cancel(), { index: 1 });
  assert.equal(other.asked.length, 0, "what was asked goes to no address that nobody has named");
});

test("body that is too large for a proxy is not sent again, and the proxy is named", async (t) => {
  const proxy = await madeUpNode(t, (answer) => answer.writeHead(413).end("<h1>Too large</h1>"));
  knowNodes([proxy.url]);
  assert.match(explain(await cancel().catch((error: unknown) => error)).text, /proxy/i);
  assert.equal(proxy.asked.length, 1);
});

test("long wait that a node requests is reported at once", async (t) => {
  const busy = await madeUpNode(t, refusal(429, "rate_limited", { retry_after_ms: 600_000 }));
  knowNodes([busy.url]);
  const error = await cancel().catch((error: CallError) => error);
  assert.equal((error as CallError).code, "rate_limited");
  assert.equal(busy.asked.length, 1);
});

test("reads include earlier writes, and a known version is not sent again", async (t) => {
  const menu = json(200, { version: 3 }, { ETag: '"3"', "Fd-Index": "41" });
  const node = await madeUpNode(t, menu, json(304, undefined, { ETag: '"3"' }));
  knowNodes([node.url]);
  const path = { id: "res 1/x" };
  const first = await answer("GET /v1/restaurants/{id}/menu", { path });
  assert.equal(first.etag, '"3"');
  const headers = { "If-None-Match": first.etag };
  const second = await answer("GET /v1/restaurants/{id}/menu", { path, headers });
  assert.deepEqual([second.status, second.value], [304, undefined]);
  assert.equal(node.asked[1]?.url, "/v1/restaurants/res%201%2Fx/menu?after=41");
  assert.equal(node.asked[1]?.headers["if-none-match"], '"3"');
});

test("missing file is returned as undefined", async (t) => {
  const node = await madeUpNode(t, json(204, undefined), json(200, { w: "M0 0z" }));
  knowNodes([node.url]);
  assert.equal(await loadFile("/map/a/11/1/1.json"), undefined);
  assert.deepEqual(await loadFile("/map/a/11/1/2.json"), { w: "M0 0z" });
});

test("file from the browser cache does not count as a connection to the server", async (t) => {
  const node = await madeUpNode(t, json(200, {}));
  knowNodes([node.url]);
  const before = Object.getOwnPropertyDescriptor(globalThis, "navigator");
  t.after(() => Object.defineProperty(globalThis, "navigator", before ?? { value: undefined }));
  const device = { value: { onLine: false }, configurable: true };
  Object.defineProperty(globalThis, "navigator", device);
  missed();
  await loadFile("/map/1/11/0/0.json");
  assert.equal(connection.value, "off");
  await call("GET /v1/me");
  assert.equal(connection.value, "on");
  await assert.rejects(call("DELETE /v1/admin/couriers/{id}/quarantine", { path: { id: "c" } }));
  assert.equal(connection.value, "off", "a write without a network shows that again");
});

test("cancelled request returns no answer", async (t) => {
  const node = await madeUpNode(t, undefined);
  knowNodes([node.url]);
  const stop = new AbortController();
  const asked = call("GET /v1/me", { signal: stop.signal });
  stop.abort(new Error("the page was left"));
  await assert.rejects(asked, /the page was left/);
});

test("second tap has the key of the unanswered first, until something else is asked", async (t) => {
  const node = await madeUpNode(t, undefined);
  knowNodes([node.url]);
  const keyOf = async (name: string) => {
    const error = await call("PATCH /v1/me", { body: { name }, within_ms: 500 }).catch((it) => it);
    assert.match(error.key, /^[0-9a-f]{32}$/);
    return node.asked.at(-1)?.headers["idempotency-key"];
  };
  const first = await keyOf("Ana");
  await call("POST /v1/token/refresh", { body: { refresh_token: "r" }, within_ms: 500 }).catch(
    String,
  );
  assert.equal(await keyOf("Ana"), first);
  assert.notEqual(await keyOf("Bea"), first);
  assert.notEqual(await keyOf("Ana"), first);
});

test("deletion whose answer was lost succeeds although its repeat finds nothing", async (t) => {
  const node = await madeUpNode(t, undefined, refusal(404, "address_unknown"));
  knowNodes([node.url]);
  const drop = () => call("DELETE /v1/me/addresses/{id}", { path: { id: "adr_1" } });
  await drop();
  await assert.rejects(drop(), /address_unknown/);
});

/** Function that is never called. `tsc` checks that the marked lines do not compile. */
export const wrongCallsDoNotCompile = async () => {
  // @ts-expect-error a parameter that the route does not have
  await call("GET /v1/orders", { query: { limits: 5 } });
  // @ts-expect-error a route without its id
  await call("GET /v1/order/{order_id}");
  // @ts-expect-error a query where there is none
  await call("GET /v1/me", { query: { limit: 5 } });
  // @ts-expect-error a body without its password
  await call("POST /v1/login", { body: { login: "ana" } });
  // @ts-expect-error a route that does not exist
  await call("GET /v1/pizza");
};

test("health of a node is returned even if the node is not ready", async (t) => {
  const health = { ready: false, node_id: 3, missing: ["the disk is full"] };
  const node = await madeUpNode(t, json(503, health));
  assert.deepEqual(await healthOf(node.url), health);
  assert.equal(await healthOf(await nobody()), undefined);
});
