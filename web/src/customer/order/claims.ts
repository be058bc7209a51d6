/** Complaints that are possible for an order, by the rules of the city. */

import type { LineCount, Order } from "../../core/schema.ts";

export const KINDS = ["missing", "wrong", "quality", "allergy", "late", "never_came"] as const;
export type Kind = (typeof KINDS)[number];

const LATE_MS = 20 * 60_000;

/** Whether complaints of this type are about single dishes and not about the whole order. */
export const isAboutLines = (kind: Kind): boolean => kind !== "late" && kind !== "never_came";

/** Whether the order came so late that the delivery fee is refunded. */
export const isLate = ({ promised, timeline }: Pick<Order, "promised" | "timeline">): boolean => {
  const came = timeline.findLast(({ what }) => what === "delivery.delivered");
  const at = Date.parse(came?.occurred_at ?? came?.at ?? "");
  return at > Date.parse(promised.to) + LATE_MS;
};

/** Types of complaints that are possible for the way in which the order ended. */
export const kindsFor = (order: Order): Kind[] => {
  if (order.state !== "completed") return ["never_came"];
  return KINDS.filter((kind) => kind !== "late" || isLate(order));
};

/** Price of the lines that the customer complains about. It is the maximum refund. */
export const askedFor = ({ receipt }: Pick<Order, "receipt">, lines: LineCount[]): number =>
  lines.reduce((sum, { line, quantity }) => {
    const bought = receipt.lines[line];
    if (!bought) return sum;
    const paid = bought.total.amount - (receipt.coupon?.keeps_rest ? 0 : bought.discount.amount);
    return sum + Math.round((paid * quantity) / bought.quantity);
  }, 0);
