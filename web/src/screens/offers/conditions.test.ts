import assert from "node:assert/strict";
import { test } from "node:test";
import { shortageOf } from "./conditions.ts";

test("offer that smaller orders still get is not called used up", () => {
  const after = (amount: number, automatic: boolean, budget = 1_000) => {
    const [gives, spent] = [{ fixed: { amount: 600 } }, { amount, currency: "EUR" }];
    return shortageOf({
      coupon_id: "",
      code: "",
      version: 1,
      used: 1,
      gives,
      spent,
      budget,
      automatic,
    });
  };
  const offers = [500, 600, 1_000].map((amount) => after(amount, true));
  assert.deepEqual(offers, [undefined, "low_budget", "used_up"]);
  assert.equal(after(600, false), "used_up");
  assert.equal(after(599, false, 600), undefined, "a voucher with a rest");
});
