/** Meaning of the states of an order for the customer who waits for it. */

import type { Order, OrderStatus } from "../../core/schema.ts";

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

/** True if a pending order needs another attempt. A captured one came too late, and goes back. */
export const isUsedUp = (payment: string): boolean =>
  payment === "failed" || payment === "captured";
