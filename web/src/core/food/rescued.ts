/** State of an order that its courier could not finish after the pickup. */

import type { Order } from "../schema.ts";

/** Whether the kitchen cooks the order again, or its second meal waits for a courier. */
export const isRemade = ({ state, timeline }: Order): boolean =>
  ["accepted", "preparing", "ready"].includes(state) &&
  timeline.some(({ what }) => what === "order.remake");

/** Whether the food waits on the way for another courier. */
export const changesCourier = ({ state, delivery_state }: Order): boolean =>
  state === "handed_off" &&
  ["unassigned", "offering", "assigned", "at_store"].includes(delivery_state ?? "");
