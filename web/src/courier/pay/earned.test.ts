import assert from "node:assert/strict";
import { test } from "node:test";
import type { Earnings, PostingKind } from "../../core/schema.ts";
import { earnedIn, payoutOf } from "./earned.ts";

const euros = (amount: number) => ({ amount, currency: "EUR" });
const row = (what: Earnings["data"][number]["what"], parts: Record<string, number>) => ({
  at: "2026-03-02T19:40:00Z",
  what,
  order_id: "ord_1",
  amount: euros(Object.values(parts).reduce((sum, part) => sum + part, 0)),
  parts: Object.entries(parts).map(([kind, amount]) => ({
    kind: kind as PostingKind,
    amount: euros(amount),
  })),
});
const earnings = (...data: Earnings["data"]): Earnings => ({
  data,
  totals: [],
  balance: euros(1_000),
  cash: euros(1_450),
  has_more: false,
});

test("earnings are added up without payouts, and a call-out does not count as a delivery", () => {
  const earned = earnedIn(
    earnings(
      row("order_ended", { delivery_base: 300, distance: 120, tip: 50 }),
      row("order_ended", { call_out: 150 }),
      row("tip_captured", { tip: 200 }),
      row("paid_out", { payout: -820 }),
    ),
  );
  assert.deepEqual(earned.total, euros(820));
  assert.equal(earned.deliveries, 1);
  assert.deepEqual(
    earned.parts.map(({ name, amount }) => [name, amount.amount]),
    [
      ["delivery_base", 300],
      ["distance", 120],
      ["tip", 250],
      ["call_out", 150],
    ],
  );
  assert.equal(earned.rows[0]?.what, "paid_out", "the newest first");
});

test("unknown types of earnings are shown as other earnings", () => {
  const { parts } = earnedIn(earnings(row("order_ended", { delivery_base: 300, rain: 100 })));
  assert.deepEqual(parts.at(-1), { name: "other", amount: euros(100) });
});

test("cash that the courier has is deducted from the next payout", () => {
  assert.deepEqual(payoutOf(earnings()), euros(-450));
});
