/** Finds deliveries that the server has added or exchanged without an offer. */

import type { Assigned, Assignments } from "../../core/schema.ts";

export type Unasked = {
  kind: "joined" | "swapped";
  delivery: Assigned;
  /** Delivery that it replaces, or with which it is picked up. */
  other: Assigned;
};

/** Restaurant at which the food still waits. `undefined` after it was picked up. */
export const restaurantOf = ({ stops }: Assigned): string | undefined =>
  stops.find(({ kind }) => kind === "pickup")?.restaurant_id ?? undefined;

const has = (all: { order_id: string }[], { order_id }: Assigned) =>
  all.some((one) => one.order_id === order_id);

/** Compares two answers of the server. Events do not say whether the courier was asked. */
export const unaskedIn = (before: Assignments, after: Assignments): Unasked[] =>
  after.deliveries.flatMap((delivery): Unasked[] => {
    const from = restaurantOf(delivery);
    if (!from || has(before.deliveries, delivery) || has(before.offers, delivery)) return [];
    const there = before.deliveries.filter((one) => restaurantOf(one) === from);
    const gone = there.find((one) => !has(after.deliveries, one));
    const other = gone ?? there[0];
    return other ? [{ kind: gone ? "swapped" : "joined", delivery, other }] : [];
  });
