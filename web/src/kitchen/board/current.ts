/** Current orders of the restaurant, from requests, the stream and this tablet's changes. */

import { answer, type Done } from "../../core/api/nodes.ts";
import type { Content } from "../../core/api/store.ts";
import type { Order, OrderState, StreamedTickets } from "../../core/schema.ts";
import { followed } from "../shift/followed.ts";
import { here } from "../shift/tablet.ts";

/** States of current orders. `handed_off` is included for food that comes back from the door. */
const STATES: OrderState[] = ["placed", "accepted", "preparing", "ready", "handed_off"];
const PAGE = 100;
/** Maximum number of pages that are loaded. No restaurant has more current orders. */
const PAGES_MOST = 5;

/**
 * Orders from answers to this tablet's own changes. A list whose loading began earlier may contain
 * older versions.
 */
const answered = new Map<string, Order>();

const newest = (read: Order): Order => {
  const known = answered.get(read.order_id);
  if (known && known.revision > read.revision) return known;
  answered.delete(read.order_id);
  return read;
};

const readAll = async (): Promise<Done<Order[]>> => {
  const orders: Order[] = [];
  let cursor: string | undefined;
  // The first page is the oldest, and may lack an order that came meanwhile.
  let index: number | undefined;
  for (let page = 1; ; page++) {
    const query = { state: STATES, limit: PAGE, cursor };
    const done = await answer("GET /v1/restaurant/{id}/orders", { path: here(), query });
    orders.push(...done.value.data);
    index ??= done.index;
    cursor = done.value.next_cursor ?? undefined;
    if (cursor && page < PAGES_MOST) continue;
    for (const id of answered.keys()) {
      if (!orders.some(({ order_id }) => order_id === id)) answered.delete(id);
    }
    return { ...done, index, value: orders.map(newest) };
  }
};

/** Orders that the page shows. */
export const orders = followed<Order[]>(() => `orders/${here().id}`, readAll);

/** Puts the rows that the stream has sent into their list, which has the newest order first. */
export const takeTickets = (
  list: Content<Order[]>,
  rows: Order[],
  { changed, index }: StreamedTickets,
) => {
  const kept = changed ? list.value?.filter(({ order_id: id }) => !changed.includes(id)) : [];
  const all = [...rows.map(newest), ...(kept ?? [])];
  all.sort((one, other) => Date.parse(other.placed_at) - Date.parse(one.placed_at));
  list.take(all, index);
};

/** Shows the answer to a change at once, without waiting for the event. */
export const take = (order: Order) => {
  const content = orders.content();
  const shown = content.value?.find(({ order_id: id }) => id === order.order_id);
  // The stream was faster than the answer.
  if (content.isStreamed && (!shown || shown.revision >= order.revision)) return;
  answered.set(order.order_id, order);
  // Only lists tell of the courier.
  const changed = ({ lacks_courier, courier_expected_at }: Order) => ({
    ...order,
    lacks_courier,
    courier_expected_at,
  });
  content.set(
    (content.value ?? []).map((one) => (one.order_id === order.order_id ? changed(one) : one)),
  );
};
