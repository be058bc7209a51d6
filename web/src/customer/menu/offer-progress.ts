/** Finds what a basket still lacks for an offer. Only the server calculates the discount. */

import type { BasketLine, RestaurantOffer } from "../../core/schema.ts";

export type Progress =
  /** The customer cannot get the offer now, or has none of its dishes. */
  | { is: "far" }
  | { is: "reached" }
  | { is: "lacks_time" }
  | { is: "lacks_amount"; amount: number }
  /** `isReached` is true if earlier sets are complete. */
  | { is: "lacks_dishes"; count: number; isReached: boolean };

export const covers = ({ dish_ids: ids }: RestaurantOffer, dish: string): boolean =>
  !ids || ids.includes(dish);

/** `sum` is the price of all lines. */
export const progressOf = (offer: RestaurantOffer, lines: BasketLine[], sum: number): Progress => {
  const counted = lines.filter(({ dish_id }) => covers(offer, dish_id));
  const portions = counted.reduce((all, { quantity = 1 }) => all + quantity, 0);
  const lacksStamps = (offer.stamps ?? 0) < (offer.every_nth_order ?? 1) - 1;
  if (portions === 0 || lacksStamps) return { is: "far" };
  if (!offer.in_hours) return { is: "lacks_time" };
  const set = offer.every_nth_item ?? 1;
  const count = (set - (portions % set)) % set;
  const isEnough = sum >= offer.minimum;
  if (count > 0) return { is: "lacks_dishes", count, isReached: portions > set && isEnough };
  return isEnough ? { is: "reached" } : { is: "lacks_amount", amount: offer.minimum - sum };
};

export const isReached = (progress: Progress): boolean =>
  progress.is === "reached" || (progress.is === "lacks_dishes" && progress.isReached);
