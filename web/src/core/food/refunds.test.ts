import assert from "node:assert/strict";
import { test } from "node:test";
import type { Receipt } from "../schema.ts";
import { claimed, hasFailedRefund, voucherShare } from "./refunds.ts";

const eur = (amount: number) => ({ amount, currency: "EUR" });

/** Two portions for 12.00 with fees of 1.00, of which a voucher pays a part. */
const order = (voucher: number) => {
  const [dishes, discount] = [eur(1_200), eur(voucher)];
  const lines = [{ quantity: 2, total: dishes, discount }];
  const sums = { dishes, discount, tip: eur(0), total: eur(1_300 - voucher) };
  return { receipt: { ...sums, lines, coupon: { keeps_rest: true } } as Receipt };
};

test("refunds and claims show the share that goes back to a voucher", () => {
  assert.equal(voucherShare(order(1_200), [{ line: 0, quantity: 1 }]), 600);
  assert.deepEqual(
    [99, 100].map((amount) => voucherShare(order(1_200), amount)),
    [0, 1_200],
  );
  assert.deepEqual(
    [25, 50].map((amount) => voucherShare(order(1_150), amount)),
    [575, 1_150],
  );
  assert.deepEqual(claimed({ asked: eur(0), to_voucher: eur(900) }), eur(900));
});

test("complaint counts as unpaid only if its own refund has failed", () => {
  const refunds = [
    { refund_id: "a", state: "failed" },
    { refund_id: "b", state: "done" },
  ] as const;
  const failed = ["a", "b", null].map((refund_id) => hasFailedRefund({ refund_id }, [...refunds]));
  assert.deepEqual(failed, [true, false, false]);
});
