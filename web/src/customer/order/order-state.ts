/** Meaning of the states of an order for the customer who waits for it. */

import type { Order, OrderStatus } from "../../core/schema.ts";

/** Steps of an order that the page shows. For pickup, `door` is the counter of the restaurant. */
export const STEPS = ["taken", "cooking", "way", "door"] as const;
export const PICKUP_STEPS = ["taken", "cooking", "counter"] as const;
export type Step = (typeof STEPS)[number] | (typeof PICKUP_STEPS)[number];

/** Current situation of an order. The page has one sentence for each. */
export type Happening =
  /**
   * The payment is not complete: the bank is checking it, needs a confirmation, or has rejected it.
   */
  | "paying"
  | "confirm"
  | "declined"
  /** The restaurant has not accepted the order yet. */
  | "asked"
  | "accepted"
  | "cooking"
  /** The food is ready, and a courier is on the way to the restaurant. */
  | "ready"
  | "at_kitchen"
  | "on_the_way"
  | "at_door"
  /** The delivery has a problem, for example because nobody opened the door. */
  | "stuck"
  | "coming_back"
  | "to_pick_up"
  /** The order has ended. This and the following values say how. */
  | "delivered"
  | "picked_up"
  | "rejected"
  | "expired"
  | "cancelled"
  | "no_show";

const ENDED: Record<string, Happening> = {
  rejected: "rejected",
  expired: "expired",
  cancelled: "cancelled",
  no_show: "no_show",
};
const CARRIED: Record<string, Happening> = {
  picked_up: "on_the_way",
  at_door: "at_door",
  failed: "stuck",
  returning: "coming_back",
  returned: "coming_back",
  disposed: "coming_back",
  lost: "stuck",
  delivered: "delivered",
};

type States = Pick<Order | OrderStatus, "state" | "payment_state" | "delivery_state"> & {
  fulfilment: string;
};

/** Whether the order has ended, with or without a delivery. */
export const isOver = ({ state }: Pick<Order, "state">): boolean =>
  state === "completed" || state in ENDED;

/**
 * Current situation of an order. A state that this version does not know is shown like the previous
 * one.
 */
export const happeningOf = (order: States): Happening => {
  const { state, payment_state: payment, delivery_state: delivery, fulfilment } = order;
  const isPickup = fulfilment === "pickup";
  if (state === "completed") return isPickup ? "picked_up" : "delivered";
  const ended = ENDED[state];
  if (ended) return ended;
  if (state === "pending") {
    if (payment === "action_required") return "confirm";
    return isUsedUp(payment) ? "declined" : "paying";
  }
  if (state === "placed") return "asked";
  if (state === "ready" && isPickup) return "to_pick_up";
  if (state === "handed_off") return CARRIED[delivery ?? ""] ?? "on_the_way";
  if (delivery === "at_store" && state === "ready") return "at_kitchen";
  if (state === "ready") return "ready";
  return state === "preparing" ? "cooking" : "accepted";
};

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

/** True if a pending order needs another attempt. A captured one came too late, and goes back. */
export const isUsedUp = (payment: string): boolean =>
  payment === "failed" || payment === "captured";
