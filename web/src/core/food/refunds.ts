/** Tells the refunds of an order from those of tips that were given after it. */

import type { Claim, LineCount, Money, Order, Refund } from "../schema.ts";

/** Completed and pending refunds of what the order's receipt lists. */
export const refundsOfReceipt = ({ refunds = [], payments = [] }: Order): Refund[] =>
  refunds.filter(
    ({ state, payment_id: id }) =>
      state !== "failed" && !payments.some((one) => one.tip_for && one.payment_id === id),
  );

/** Amount that a claim asks for, including the share of a voucher. */
export const claimed = ({
  asked,
  to_voucher: share,
}: Pick<Claim, "asked" | "to_voucher">): Money => ({
  ...asked,
  amount: asked.amount + (share?.amount ?? 0),
});

/** Share of the order's voucher that goes back with these dishes, or with a plain amount. */
export const voucherShare = (
  order: Pick<Order, "receipt" | "refunds">,
  what: LineCount[] | number,
): number => {
  const { receipt, refunds = [] } = order;
  const sum = (of: (one: Refund) => number | undefined) =>
    refunds.reduce((all, one) => all + (of(one) ?? 0), 0);
  const left = receipt.coupon?.keeps_rest
    ? receipt.discount.amount - sum((it) => it.to_voucher?.amount)
    : 0;
  if (typeof what !== "number") {
    const share = ({ line, quantity }: LineCount) => {
      const of = receipt.lines[line];
      return of ? Math.round((of.discount.amount * quantity) / of.quantity) : 0;
    };
    return Math.min(
      left,
      what.reduce((all, one) => all + share(one), 0),
    );
  }
  const gone = sum((it) => (it.state === "failed" ? 0 : it.amount.amount - (it.tip?.amount ?? 0)));
  if (what + gone >= receipt.total.amount - receipt.tip.amount) return left;
  const paidFor = receipt.lines.filter((it) => it.total.amount > it.discount.amount);
  const [paid, off] = [
    receipt.dishes.amount - receipt.discount.amount,
    paidFor.reduce((all, it) => all + it.discount.amount, 0),
  ];
  return paid > 0 ? Math.min(left, off, Math.round((off * what) / paid)) : 0;
};

/** Checks whether the refund that has settled a complaint did not reach the customer. */
export const hasFailedRefund = (
  { refund_id }: Pick<Claim, "refund_id">,
  refunds: Pick<Refund, "refund_id" | "state">[] = [],
): boolean => refunds.some((it) => it.refund_id === refund_id && it.state === "failed");
