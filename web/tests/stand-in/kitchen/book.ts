/** Orders of the fake restaurant, and the event streams of its tablets. */

import type { EventType, Order, TimelineWhat } from "../../../src/core/schema.ts";
import { refuse, type Stream } from "../server.ts";
import { madeOrder, type Wish } from "./orders.ts";

/** Type of the event for each change. Tablets then load the order again. */
const EVENTS: Record<string, EventType> = {
  "order.seen": "order.seen",
  "order.accepted": "order.accepted",
  "order.rejected": "order.rejected",
  "order.cancelled": "order.cancelled",
  "order.preparing": "order.started",
  "order.ready": "order.ready",
  "order.delayed": "order.delayed",
  "order.completed": "order.completed",
  "substitution.proposed": "order.substitution_proposed",
};

export const orderBook = (begin: Order[]) => {
  const orders = new Map(begin.map((order) => [order.order_id, order]));
  const streams = new Set<Stream>();
  const tell = (type: EventType, data: object = {}) => {
    for (const stream of streams) stream.tell({ type, data });
  };
  const change = (order: Order, what: TimelineWhat | "order.seen", more: Partial<Order>): Order => {
    const step = what === "order.seen" ? [] : [{ at: new Date().toISOString(), what }];
    const timeline = [...order.timeline, ...step];
    const changed = { ...order, ...more, timeline, revision: order.revision + 1 };
    orders.set(order.order_id, changed);
    const type = EVENTS[what];
    if (type) tell(type, { order_id: order.order_id });
    return changed;
  };
  const find = (id: string): Order => {
    const order = orders.get(id);
    if (!order) throw refuse(404, "order_unknown");
    return order;
  };
  /** Places a new order as a customer would. */
  const place = (number: string, wish: Wish = {}): Order => {
    const order = madeOrder(number, wish);
    orders.set(order.order_id, order);
    tell("order.placed", { order_id: order.order_id });
    return order;
  };
  /** Ids of cancelled orders that the kitchen has not confirmed. */
  const unconfirmed = new Set<string>();
  /** Cancels an order as its customer would. */
  const cancel = ({ order_id: id }: Order) => {
    unconfirmed.add(id);
    change(find(id), "order.cancelled", { state: "cancelled", cancel_reason: "wrong_address" });
  };
  return { orders, unconfirmed, cancel, streams, tell, change, find, place };
};
export type OrderBook = ReturnType<typeof orderBook>;
