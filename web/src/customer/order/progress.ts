/** Steps of an order on its page, and what the customer can still do with it. */

import type { Order } from "../../core/schema.ts";
import { type Happening, isOver } from "./order-state.ts";

/** Steps of an order that the page shows. For pickup, `door` is the counter of the restaurant. */
export const STEPS = ["taken", "cooking", "way", "door"] as const;

export const PICKUP_STEPS = ["taken", "cooking", "counter"] as const;

export type Step = (typeof STEPS)[number] | (typeof PICKUP_STEPS)[number];

const PLACE: Partial<Record<Happening, number>> = {
  accepted: 0,
  cooking: 1,
  ready: 1,
  at_kitchen: 1,
  to_pick_up: 2,
  on_the_way: 2,
  stuck: 2,
  at_door: 3,
  delivered: 4,
  picked_up: 3,
};

/** Number of the current step, from 0. `undefined` until the restaurant has accepted the order. */
export const stepOf = (happening: Happening): number | undefined => PLACE[happening];

/** Whether the courier is shown on a map: from accepting the delivery until the end of the way. */
export const isCarried = (order: Pick<Order, "delivery_state">): boolean =>
  ["assigned", "at_store", "picked_up", "at_door"].includes(order.delivery_state ?? "");

/** Whether the customer can still cancel the order without the support. */
export const isCancellable = ({ state }: Pick<Order, "state">): boolean =>
  ["pending", "placed", "accepted", "preparing", "ready"].includes(state);

const CLAIM_MS = 48 * 3_600_000;

const TIP_MS = 24 * 3_600_000;

const RATE_MS = 30 * 24 * 3_600_000;

/** Time at which the order ended. `undefined` if it has not ended. */
export const endedAt = (order: Pick<Order, "timeline" | "state">): number | undefined => {
  if (!isOver(order)) return undefined;
  const last = order.timeline.findLast(({ what }) => what === `order.${order.state}`);
  return Date.parse((last ?? order.timeline.at(-1))?.at ?? "") || undefined;
};

/** Times until which the customer can rate an ended order, add a tip or complain. */
export const openUntil = (order: Pick<Order, "timeline" | "state">) => {
  const ended = endedAt(order);
  const within = (ms: number, at: number) => ended !== undefined && at < ended + ms;
  return {
    claims: (at: number) => within(CLAIM_MS, at),
    tips: (at: number) => order.state === "completed" && within(TIP_MS, at),
    rating: (at: number) => order.state === "completed" && within(RATE_MS, at),
  };
};

/** True after a failed attempt, when no time of arrival holds any more. */
export const hasFailed = (happening: Happening): boolean =>
  happening === "stuck" || happening === "coming_back";
