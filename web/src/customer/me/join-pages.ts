/** Joins lists of orders of which only the newest pages are loaded. */

import type { Order } from "../../core/schema.ts";
import { isOver } from "../order/order-state.ts";

type Loaded = { orders: Order[]; next?: string };

const timeOf = (order?: Order) => (order ? Date.parse(order.placed_at) : 0);

/**
 * Returns the orders, the newest first, and the list whose next page continues them. Ended orders
 * that may be older than some on that page are held back, so that the result has no gaps.
 */
export const joinPages = <List extends Loaded>(lists: List[]) => {
  const endOf = (list?: List) => timeOf(list?.orders.at(-1));
  const [shortest] = lists.filter(({ next }) => next).sort((a, b) => endOf(b) - endOf(a));
  const orders = lists
    .flatMap((list) => list.orders)
    .filter((order) => !isOver(order) || timeOf(order) >= endOf(shortest))
    .sort((a, b) => timeOf(b) - timeOf(a));
  return { orders, shortest };
};
