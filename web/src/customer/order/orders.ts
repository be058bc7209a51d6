/** Orders of the customer for all pages. */

import { answer } from "../../core/api/nodes.ts";
import { type Content, contentOf } from "../../core/api/store.ts";
import { account } from "../../core/login/session.ts";
import type { Order, Page_Order } from "../../core/schema.ts";
import { t } from "../../core/texts/customer/index.ts";
import { happeningOf, isOver } from "./order-state.ts";

const LIMIT = 20;

/** Newest orders of the customer. */
export const ownOrders = (): Content<Page_Order> => contentOf<Page_Order>("orders");

/** Loads the orders, if the customer is logged in. */
export const loadOrders = async (): Promise<void> => {
  if (!account.peek()) return;
  await ownOrders().refresh(() => answer("GET /v1/orders", { query: { limit: LIMIT } }));
};

/** Orders that have not ended. */
export const openOrders = (): Order[] =>
  (account.value ? ownOrders().value?.data : undefined)?.filter((order) => !isOver(order)) ?? [];

/** Last order that was delivered. */
export const lastOrder = (): Order | undefined =>
  account.value ? ownOrders().value?.data.find(({ state }) => state === "completed") : undefined;

/** State of an order in one or two words. */
export const stateOf = (order: Order): string => t(`is_${happeningOf(order)}`);

/** Describes the content of an order: "2 × Tonkotsu ramen, gyoza" */
export const summaryOf = ({ receipt }: Pick<Order, "receipt">): string =>
  receipt.lines
    .map(({ title, quantity }) => (quantity > 1 ? `${quantity} × ${title}` : title))
    .join(", ");
