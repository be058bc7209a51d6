/** Title of an order's page, which the frame shows before the page is loaded. */

import { contentOf } from "../../core/api/store.ts";
import type { Order } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";

/** Name of the stored order. */
export const nameOf = (id: string) => `order/${id}`;

/** Contains the short number as soon as the order is loaded. */
export const orderTitle = (id: string): string => {
  const order = contentOf<Order>(nameOf(id)).value;
  return order ? t("order_title", { number: order.number }) : t("order");
};
