import assert from "node:assert/strict";
import { test } from "node:test";
import { payables } from "./money/payable.ts";

const row = (holder: string, amount: number) => ({
  holder,
  amount: { amount, currency: "EUR" },
  entries: 1,
});

test("amount to pay out is the earnings minus the cash that couriers have", () => {
  const found = payables([
    row("platform", -900),
    row("res_1", -1_964),
    row("cash:cou_1", 2_350),
    row("cou_1", -4_100),
    row("cash:cou_2", 500),
    row("cou_3", 0),
  ]);
  const left = [...found.values()].map(({ payee, left: { amount } }) => [payee, amount]);
  assert.deepEqual(left, [
    ["res_1", 1_964],
    ["cou_1", 1_750],
    ["cou_2", -500],
  ]);
});
