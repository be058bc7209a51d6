import assert from "node:assert/strict";
import { test } from "node:test";
import { giveStorage } from "../../tests/made-up-node.ts";

const kept = giveStorage();
const { startSession } = await import("../core/login/session.ts");
const { isOwn, may, mayJudge } = await import("./rights.ts");

const be = (operator: string | null) => {
  const account_id = "acc_1";
  const restaurants = [{ restaurant_id: "res_1", name: "Ramen Bar", role: "manager" }];
  const login = { account_id, access: "a", refresh: "r", ends_at: Date.now() + 60_000 };
  kept.set("fd.fd.login", JSON.stringify(login));
  kept.set("fd.fd.me", JSON.stringify({ account_id, operator, restaurants, courier_id: "cou_1" }));
  startSession();
};

test("each role includes the rights of all lower roles", () => {
  const rights = (role: string | null) => {
    be(role);
    return [may("auditor"), may("support"), may("operator")];
  };
  assert.deepEqual(rights(null), [false, false, false]);
  assert.deepEqual(rights("auditor"), [true, false, false]);
  assert.deepEqual(rights("support"), [true, true, false]);
  assert.deepEqual(rights("operator"), [true, true, true]);
});

test("nobody can decide about their own order, restaurant or deliveries", () => {
  be("operator");
  assert.equal(mayJudge("support", { account_id: "acc_2", restaurant_id: "res_2" }), true);
  assert.equal(mayJudge("support", { account_id: "acc_1" }), false);
  assert.equal(isOwn({ restaurant_id: "res_1" }), true);
  assert.equal(isOwn({ courier_id: "cou_1" }), true);
  assert.equal(isOwn({ courier_id: null }), false);
});
