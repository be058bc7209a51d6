/** Adds up what a courier has earned in a period, from the rows of the ledger. */

import type { Amount } from "../../core/format.ts";
import type { Earnings, EarningsRow } from "../../core/schema.ts";

/** Types of earnings that are shown separately. All others are rare and are shown as one sum. */
const PARTS = ["delivery_base", "distance", "tip", "call_out", "adjustment"] as const;
type PartName = (typeof PARTS)[number] | "other";
export type Earned = {
  total: Amount;
  deliveries: number;
  parts: { name: PartName; amount: Amount }[];
  /** Earnings and payouts, the newest first. */
  rows: EarningsRow[];
};

const isPayout = ({ what }: EarningsRow) => what === "paid_out" || what === "payout_failed";

export const earnedIn = ({ data, balance: { currency } }: Earnings): Earned => {
  const pay = data.filter((row) => !isPayout(row));
  const sums = new Map<PartName, number>();
  for (const { kind, amount } of pay.flatMap(({ parts }) => parts)) {
    const name = PARTS.find((known) => known === kind) ?? "other";
    sums.set(name, (sums.get(name) ?? 0) + amount.amount);
  }
  const names: PartName[] = [...PARTS, "other"];
  return {
    total: { amount: pay.reduce((sum, { amount }) => sum + amount.amount, 0), currency },
    deliveries: Math.max(
      0,
      pay
        .flatMap(({ parts }) => parts.filter(isBase))
        .reduce((sum, it) => sum + Math.sign(it.amount.amount), 0),
    ),
    parts: names.flatMap((name) => {
      const amount = sums.get(name) ?? 0;
      return amount === 0 ? [] : [{ name, amount: { amount, currency } }];
    }),
    rows: [...data].reverse(),
  };
};

const isBase = ({ kind }: { kind: string }) => kind === "delivery_base";

/**
 * Amount of the next payout: the earnings minus the cash that the courier has. If it is negative,
 * the courier must pay in.
 */
export const payoutOf = ({ balance, cash }: Pick<Earnings, "balance" | "cash">): Amount => ({
  amount: balance.amount - (cash?.amount ?? 0),
  currency: balance.currency,
});
