/** Current orders of the restaurant, and functions to change their state. */

import { signal } from "@preact/signals";
import { answer, call, type Done } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import type { Instead, Order, OrderState, StaffStatusPatch } from "../../core/schema.ts";
import { now } from "../../core/time/clock.ts";
import { toast } from "../../ui/layout/toast.tsx";
import { followed } from "../shift/followed.ts";
import { here } from "../shift/tablet.ts";
import { rings } from "./view.ts";

/** States of current orders. `handed_off` is included for food that comes back from the door. */
const STATES: OrderState[] = ["placed", "accepted", "preparing", "ready", "handed_off"];
const PAGE = 100;
/** Maximum number of pages that are loaded. No restaurant has more current orders. */
const PAGES_MOST = 5;
const MINUTE_MS = 60_000;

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
  for (let page = 1; ; page++) {
    const query = { state: STATES, limit: PAGE, cursor };
    const done = await answer("GET /v1/restaurant/{id}/orders", { path: here(), query });
    orders.push(...done.value.data);
    cursor = done.value.next_cursor ?? undefined;
    if (cursor && page < PAGES_MOST) continue;
    for (const id of answered.keys()) {
      if (!orders.some(({ order_id }) => order_id === id)) answered.delete(id);
    }
    return { ...done, value: orders.map(newest) };
  }
};

/** Orders that the page shows. */
export const orders = followed<Order[]>(() => `orders/${here().id}`, readAll);

/** Shows the answer to a change at once, without waiting for the event. */
const take = (order: Order) => {
  answered.set(order.order_id, order);
  const content = orders.content();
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

/** Error message if a change failed. `undefined` if it succeeded. */
export type Refused = string | undefined;

const tried = async (act: () => Promise<Order | undefined>): Promise<Refused> => {
  try {
    const order = await act();
    if (order) take(order);
    return undefined;
  } catch (error) {
    // Another tablet was faster, or the result is unknown. The page loads the current state.
    void orders.refresh();
    return explain(error).text;
  }
};

/** Shows the error of a change on the page itself. Dialogs show errors in their own place. */
export const told = async (saying: Promise<Refused>): Promise<void> => {
  const text = await saying;
  if (text) toast({ text, kind: "bad" });
};

const of = (order: Order) => ({ path: { ...here(), order_id: order.order_id } });

/** Changes the state of an order. */
export const say = (order: Order, body: StaffStatusPatch): Promise<Refused> =>
  tried(() => call("PATCH /v1/restaurant/{id}/order/{order_id}/status", { ...of(order), body }));

/** Accepts a new order. `minutes` is left out for scheduled orders, because their time is known. */
export const accept = (order: Order, minutes?: number): Promise<Refused> =>
  say(order, { status: "accepted", ready_in_minutes: minutes });

/** Delays an order by this time after the promised one, or after now if that time is over. */
export const delay = (order: Order, minutes: number): Promise<Refused> =>
  tried(async () => {
    const from = Math.max(order.ready_at ? Date.parse(order.ready_at) : 0, now());
    const ready_at = new Date(from + minutes * MINUTE_MS).toISOString();
    const body = { ready_at };
    await call("POST /v1/restaurant/{id}/order/{order_id}/delay", { ...of(order), body });
    await orders.refresh();
    return undefined;
  });

/** Proposes a replacement for a line. The customer answers, or has decided when ordering. */
export const propose = (order: Order, line: number, instead: Instead): Promise<Refused> =>
  tried(() =>
    call("POST /v1/restaurant/{id}/order/{order_id}/substitution", {
      ...of(order),
      body: { line, instead },
    }),
  );

/**
 * Revisions of orders that were touched on this tablet. It stops ringing without waiting for the
 * server.
 */
const touched = signal<Record<string, number>>({});

/** Whether this tablet rings for an order. After a later change of the order it may ring again. */
export const isRinging = (order: Order): boolean =>
  rings(order) && order.revision > (touched.value[order.order_id] ?? 0);

/**
 * Records that somebody has looked at an order. This tablet stops ringing at once, and the others
 * after the server has informed them.
 */
export const touch = async (order: Order): Promise<void> => {
  if (!isRinging(order)) return;
  touched.value = { ...touched.value, [order.order_id]: order.revision };
  try {
    await call("POST /v1/restaurant/{id}/order/{order_id}/seen", of(order));
    await orders.refresh();
  } catch {
    // The server does not know that the order was seen, so this tablet rings again too.
    const { [order.order_id]: _, ...others } = touched.value;
    touched.value = others;
  }
};
