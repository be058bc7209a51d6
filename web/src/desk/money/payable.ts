/** Balances of the ledger, and what the city owes restaurants and couriers by them. */

import { call } from "../../core/api/nodes.ts";
import type { Amount } from "../../core/format.ts";
import type { BalanceRow } from "../../core/schema.ts";
import { PAGE } from "../parts/rows.ts";

export type Payable = { payee: string; name?: string; earned: Amount; cash: Amount; left: Amount };

const CASH = "cash:";

/** Ledger accounts of the city itself. All others are named by an id. */
export const OWN = [
  "platform",
  "tax",
  "gateway",
  "till",
  "bank",
  "in_transit",
  "refunds_owed",
  "disputed",
];

/** Id of the restaurant or courier to whom a ledger account belongs. */
export const payeeOf = (holder: string): string => holder.replace(CASH, "");

/** Reads all balances of a kind. Those of customers are not offered, because they grow without end. */
export const readBalances = async (kind: "own" | "restaurants" | "couriers" | "cash") => {
  const rows: BalanceRow[] = [];
  for (let cursor: string | undefined; ;) {
    const page = await call("GET /v1/admin/balances", { query: { kind, cursor, limit: PAGE } });
    rows.push(...page.data);
    if (!page.next_cursor) return rows;
    cursor = page.next_cursor;
  }
};

/**
 * Amount for each restaurant and courier, except those with a balance of 0. Cash that a courier has
 * collected is deducted.
 */
export const payables = (rows: BalanceRow[]): Map<string, Payable> => {
  const amounts = new Map(rows.map(({ holder, amount }) => [holder, amount.amount]));
  const found = new Map<string, Payable>();
  for (const { holder, amount, name } of rows) {
    const payee = payeeOf(holder);
    if (!/^(res|cou)_/.test(payee) || found.has(payee)) continue;
    const { currency } = amount;
    // A negative balance means that the city owes this amount.
    // Subtracted, since a negative zero would be shown with its sign.
    const earned = 0 - (amounts.get(payee) ?? 0);
    const cash = amounts.get(CASH + payee) ?? 0;
    if (earned === cash) continue;
    found.set(payee, {
      payee,
      ...(name ? { name } : {}),
      earned: { amount: earned, currency },
      cash: { amount: cash, currency },
      left: { amount: earned - cash, currency },
    });
  }
  return found;
};
