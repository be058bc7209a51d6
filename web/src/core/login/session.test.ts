import assert from "node:assert/strict";
import { beforeEach, test } from "node:test";
import { giveStorage, json, madeUpNode, refusal } from "../../../tests/made-up-node.ts";

const kept = giveStorage();
const { call, knowNodes } = await import("../api/nodes.ts");
const session = { ...(await import("./session.ts")), ...(await import("./logins.ts")) };

const tokens = (name: string, expires_in = 600, account_id = "acc_1") => {
  return json(200, { account_id, access_token: name, refresh_token: `r-${name}`, expires_in });
};
const me = (account_id = "acc_1") => json(200, { account_id, name: "Ana", restaurants: [] });

beforeEach(() => {
  kept.clear();
  session.startSession();
});

test("login is stored and sent with requests", async (t) => {
  const node = await madeUpNode(t, tokens("a"), me());
  knowNodes([node.url]);
  await session.logIn("ana@example.org", "correct horse battery");
  assert.equal(session.account.value, "acc_1");
  assert.equal(session.me.value?.name, "Ana");
  assert.equal(node.asked[0]?.headers.authorization, undefined);
  assert.equal(node.asked[1]?.headers.authorization, "Bearer a");
  session.startSession();
  assert.equal(session.account.value, "acc_1", "the page was opened again");
});

test("token that expires soon is replaced once, even if several requests need it", async (t) => {
  const node = await madeUpNode(t, tokens("a", 5), tokens("b"), me());
  knowNodes([node.url]);
  await session.logIn("ana@example.org", "correct horse battery");
  await Promise.all([call("GET /v1/me"), call("GET /v1/me")]);
  const refreshes = node.asked.filter(({ url }) => url === "/v1/token/refresh");
  assert.equal(refreshes.length, 1);
  assert.equal(refreshes[0]?.body, '{"refresh_token":"r-a"}');
  assert.equal(node.asked.at(-1)?.headers.authorization, "Bearer b");
});

test("request continues after the user has logged in again", async (t) => {
  const node = await madeUpNode(
    t,
    tokens("a"),
    me(),
    refusal(401, "token_expired"),
    refusal(401, "refresh_reused"),
    tokens("b"),
    me(),
  );
  knowNodes([node.url]);
  await session.logIn("ana@example.org", "correct horse battery");
  const reading = call("GET /v1/me");
  const stop = session.loginAsked.subscribe((asked) => {
    if (asked) assert.equal(asked.why, "ended");
    if (asked) void session.logIn("ana@example.org", "correct horse battery");
  });
  assert.equal((await reading).name, "Ana");
  assert.equal(session.loginAsked.value, undefined, "the sheet closes");
  stop();
});

test("request of one user does not continue after another user has logged in", async (t) => {
  const node = await madeUpNode(
    t,
    tokens("a"),
    me(),
    refusal(401, "token_expired"),
    refusal(401, "refresh_reused"),
    tokens("b", 600, "acc_2"),
    me("acc_2"),
  );
  knowNodes([node.url]);
  await session.logIn("ana@example.org", "correct horse battery");
  const writing = call("POST /v1/order/{order_id}/cancel", {
    path: { order_id: "ord_1" },
    body: { reason: "too_slow" },
  });
  const stop = session.loginAsked.subscribe((asked) => {
    if (asked) void session.logIn("bea@example.org", "correct horse battery");
  });
  await assert.rejects(writing, /token_expired/);
  assert.equal(session.account.value, "acc_2");
  stop();
});

test("data of a user stays visible after the login has expired", async (t) => {
  const ended = [refusal(401, "token_expired"), refusal(401, "refresh_reused")];
  const node = await madeUpNode(t, tokens("a"), me(), ...ended, json(200, {}));
  knowNodes([node.url]);
  await session.logIn("ana@example.org", "correct horse battery");
  const reading = call("GET /v1/orders");
  const stop = session.loginAsked.subscribe((asked) => asked?.answer(false));
  await assert.rejects(reading, /token_expired/);
  stop();
  assert.equal(session.account.value, undefined);
  assert.equal(session.owner.value, "acc_1");
  await session.logOut();
  assert.equal(session.owner.value, undefined);
});

test("login dialog opens when a login is needed, and can be cancelled", async () => {
  const needed = session.needLogin();
  assert.equal(session.loginAsked.value?.why, "needed");
  session.loginAsked.value?.answer(false);
  assert.equal(await needed, false);
});

test("logging out deletes the user's data, even without an answer", async (t) => {
  const node = await madeUpNode(t, tokens("a"), me(), undefined);
  knowNodes([node.url]);
  await session.logIn("ana@example.org", "correct horse battery");
  await session.logOut();
  assert.equal(session.account.value, undefined);
  assert.deepEqual([...kept.keys()], ["fd.fd.nodes"]);
});
