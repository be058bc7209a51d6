/** Calculates possible refunds of an order from its receipt, in the same way as the server. */

import { refundsOfReceipt } from "../../core/food/refunds.ts";
import type { Amount } from "../../core/format.ts";
import type { LineCount, Order, Receipt } from "../../core/schema.ts";

/**
 * States of a payment in which money was taken. In earlier states the order is cancelled without a
 * charge.
 */
const TAKEN = ["capturing", "captured", "cash_collected"];

/** Maximum amount that can still be refunded. */
export const refundable = (order: Order): Amount => {
  const { receipt, bill, payment_state: state } = order;
  const { currency, amount: total } = bill?.customer_pays ?? receipt.total;
  const gone = refundsOfReceipt(order);
  const left = gone.reduce((rest, refund) => rest - refund.amount.amount, total);
  // Cash that nobody has collected is a debt, which a refund lowers.
  const isCharged = TAKEN.includes(state) || (state === "none" && bill !== undefined);
  return { currency, amount: isCharged ? Math.max(left, 0) : 0 };
};

/** Fees that can still be refunded, with their tax. */
export const feesLeft = (order: Order): Amount => {
  const { receipt, bill } = order;
  const all = receipt.lines.map(({ quantity }, line) => ({ line, quantity }));
  const paid = Math.min(bill?.customer_pays.amount ?? 0, receipt.total.amount - receipt.tip.amount);
  const gone = refundsOfReceipt(order).reduce((sum, { fees }) => sum + (fees?.amount ?? 0), 0);
  const most = refundable(order);
  return { ...most, amount: Math.min(paid - worthOf(receipt, all).amount - gone, most.amount) };
};

/** Tips that can still be refunded, each with the id of its payment. */
export const tipsLeft = (order: Order): { id: string; left: Amount }[] => {
  const { receipt, payments = [], refunds = [] } = order;
  return payments.flatMap(({ payment_id: id, state, amount, tip_for: isLater }) => {
    const given = isLater ? amount : receipt.tip;
    const gone = refunds.filter((one) => one.payment_id === id && one.state !== "failed");
    const left = gone.reduce((rest, { tip }) => rest - (tip?.amount ?? 0), given.amount);
    const isPaid = order.state === "completed" && TAKEN.includes(state);
    return isPaid && left > 0 ? [{ id, left: { ...given, amount: left } }] : [];
  });
};

/** Price of these lines, without their share of a coupon, and including taxes that were added. */
export const worthOf = (receipt: Receipt, lines: LineCount[]): Amount => {
  const isOnTop = receipt.tax_added.amount > 0;
  const parts = lines.map(({ line, quantity }) => {
    const of = receipt.lines[line];
    if (!of) return 0;
    const whole = of.total.amount - of.discount.amount + (isOnTop ? of.tax.amount : 0);
    return Math.floor((whole * quantity) / of.quantity);
  });
  return {
    currency: receipt.total.currency,
    amount: parts.reduce((sum, part) => sum + part, 0),
  };
};

const ENDED = ["completed", "rejected", "expired", "cancelled", "no_show"];

export const isOver = ({ state }: Pick<Order, "state">): boolean => ENDED.includes(state);

/** Whether the order has not arrived although its promised time is over. */
export const isLate = (order: Order, now: number): boolean => {
  const { state, fulfilment, promised } = order;
  const waitsAtCounter = fulfilment === "pickup" && state === "ready";
  return !isOver(order) && state !== "pending" && !waitsAtCounter && now > Date.parse(promised.to);
};

/** Whether a refund of dishes can return something to the voucher that has paid for them. */
export const refillsVoucher = ({ receipt: { coupon }, refunds = [], bill }: Order): boolean => {
  const back = refunds.reduce((sum, { to_voucher: share }) => sum + (share?.amount ?? 0), 0);
  const isUsed = bill?.restaurant_paid === true && (bill.fault ?? "customer") === "customer";
  return isUsed && coupon?.keeps_rest === true && back < coupon.amount.amount;
};
