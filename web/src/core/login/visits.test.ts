import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { type Act, giveStorage, json, madeUpNode, refusal } from "../../../tests/made-up-node.ts";
import { call, knowNodes } from "../api/nodes.ts";
import { cities, openCity } from "../cities.ts";
import { keepForCity, small } from "../device/device.ts";
import { logIn } from "./logins.ts";
import { guest, startSession } from "./session.ts";
import { isHomeSilent, visit } from "./visits.ts";

/** Opens city 2 with a login of city 1, whose token is valid for this time. */
const arrive = async (t: TestContext, valid_ms: number, ...script: Act[]) => {
  giveStorage();
  openCity.value = { slug: "ribera", number: 2, name: "Ribera" };
  cities.value = [{ slug: "marisol", number: 1, name: "Marisol" }, openCity.value];
  keepForCity(2, 1);
  const ends_at = Date.now() + valid_ms;
  small.write("login", { account_id: "acc_1", access: "a", refresh: "r", ends_at }, 1);
  small.write("me", { account_id: "acc_1", contact: "ana@example.org" }, 1);
  small.write("last", "acc_1", 1);
  startSession();
  const { url, asked } = await madeUpNode(t, ...script);
  knowNodes([url], "ribera");
  return () => asked.map(({ url, headers }) => `${headers["fd-city"]} ${url}`);
};

test("login that has ended at home is deleted, and the home is not called silent", async (t) => {
  await arrive(t, 600_000, refusal(401, "token_expired"));
  await assert.rejects(visit(), (error) => !isHomeSilent(error));
  assert.equal(guest.value, undefined);
});

test("login that a silent home cannot refresh is kept", async (t) => {
  await arrive(t, -60_000, refusal(503, "no_node", { retry_after_ms: 60_000 }));
  await assert.rejects(visit(), isHomeSilent);
  assert.equal(guest.value?.city, 1);
});

test("login of another person ends those in other cities", async (t) => {
  const tokens = { account_id: "acc_2", access_token: "b", refresh_token: "s", expires_in: 600 };
  const asked = await arrive(t, 600_000, json(200, { ...tokens, contact: "bea@example.org" }));
  await logIn("bea@example.org", "correct horse battery");
  assert.equal(asked().at(-1), "marisol /v1/logout");
  assert.equal(small.read("me", 1), undefined);
});

test("log index of one city is not sent to another", async (t) => {
  const asked = await arrive(t, 600_000, json(200, {}, { "Fd-Index": "900" }));
  for (const city of [1, 2, 1]) await call("GET /v1/city", { city });
  assert.deepEqual(asked(), ["marisol /v1/city", "ribera /v1/city", "marisol /v1/city?after=900"]);
});
