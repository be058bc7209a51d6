/** Lines of a receipt. Fees of 0 are left out. */

import type { ComponentProps } from "preact";
import { money, taxRate } from "../../core/format.ts";
import type { Receipt as Bill, Money, Order } from "../../core/schema.ts";
import { t } from "../../core/texts/customer-order/index.ts";
import type { Receipt } from "../../ui/money.tsx";
import { isOver } from "./order-state.ts";

type Lines = ComponentProps<typeof Receipt>["lines"];

const minus = ({ amount, currency }: Money): Money => ({ amount: -amount, currency });

/**
 * Fees that are added to the price of the dishes. `tip` is an amount that the receipt does not
 * contain yet.
 */
export const feesOf = (bill: Bill, tip = 0): Lines => {
  const { currency } = bill.total;
  const all: [string, Money][] = [
    [t("dishes"), bill.dishes],
    [t("coupon"), minus(bill.discount)],
    [t("delivery"), bill.delivery_fee],
    [t("delivery_discount"), minus(bill.delivery_discount)],
    [t("service_fee"), bill.service_fee],
    [t("small_order_fee"), bill.small_order_fee],
    [t("bag_fee"), bill.bag_fee],
    [t("tax_added"), bill.tax_added],
    [t("tip"), { amount: bill.tip.amount + tip, currency }],
  ];
  const lines: Lines = all
    .filter(([, { amount }]) => amount !== 0)
    .map(([text, amount]) => ({ text, amount }));
  lines.push({
    text: t("total"),
    amount: { amount: bill.total.amount + tip, currency },
    total: true,
  });
  return lines;
};

/** Lines below a list of dishes. Their sum is left out, because it would look like one more. */
export const belowDishes = (bill: Bill): Lines =>
  feesOf(bill).filter(({ text }) => text !== t("dishes"));

/** Taxes that the prices contain, with one line such as "VAT 10 %" for each rate. */
export const taxesOf = ({ taxes, coupon }: Bill): Lines => [
  ...taxes
    .filter(({ tax }) => tax.amount !== 0)
    .map(({ millionths, tax }) => ({ text: t("tax", { rate: taxRate(millionths) }), amount: tax })),
  ...(coupon?.tax ? [{ text: t("coupon_tax"), amount: coupon.tax }] : []),
];

/** Amount that the customer pays for an order that has ended without its food. */
export const costOf = (order: Order): string | undefined => {
  if (!isOver(order) || order.state === "completed") return undefined;
  const pays = order.bill?.customer_pays;
  return !pays || pays.amount === 0 ? t("pays_nothing") : t("pays", { amount: money(pays) });
};
