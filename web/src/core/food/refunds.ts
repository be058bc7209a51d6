/** Tells the refunds of an order from those of tips that were given after it. */

import type { Order, Refund } from "../schema.ts";

/** Completed and pending refunds of what the order's receipt lists. */
export const refundsOfReceipt = ({ refunds = [], payments = [] }: Order): Refund[] =>
  refunds.filter(
    ({ state, payment_id: id }) =>
      state !== "failed" && !payments.some((one) => one.tip_for && one.payment_id === id),
  );
