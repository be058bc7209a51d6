/** Live data of one order from its stream, with the courier's position. */

import { type ReadonlySignal, useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { follow } from "../../core/api/follow.ts";
import { answer } from "../../core/api/nodes.ts";
import { usePolling } from "../../core/api/polling.ts";
import { type Content, contentOf, useContent } from "../../core/api/store.ts";
import type {
  CourierOnMap,
  Event,
  Order,
  OrderStatus,
  Point,
  Restaurant,
  StreamedOrder,
} from "../../core/schema.ts";
import { now } from "../../core/time/clock.ts";
import { HOUR_MS } from "../../core/time/shifts.ts";
import { isOver } from "./order-state.ts";
import { loadOrders } from "./orders.ts";

/** Position of the courier, with the time at which it was received. */
export type Seen = { at: Point; since: number };

export type LiveOrder = {
  order: Content<Order>;
  status: Content<OrderStatus>;
  seen: ReadonlySignal<Seen | undefined>;
  /** Loads the order again. */
  load: () => Promise<void>;
};

/** Time between two requests for the expected arrival, while no stream sends it. */
const ARRIVAL_MS = 30_000;
const LATE_PAYMENT_MS = 5_000;
/** Time without data after which the stream counts as lost. Its keep-alives come every 15 seconds. */
const SILENT_MS = 35_000;
/** Pause between two looks at a delivered order, as a share of the time since its delivery. */
const PAUSE_SHARE = 0.25;

export const orderOf = (id: string): Content<Order> => contentOf<Order>(`order/${id}`);
const seenOf = ({ position, age_ms: age }: CourierOnMap): Seen | undefined =>
  position ? { at: position, since: now() - (age ?? 0) } : undefined;

/** Loads the restaurant of an order. The content is shared with the menu page without an address. */
export const useRestaurantOf = ({ restaurant_id: id }: Order): Restaurant | undefined =>
  useContent<Restaurant>(`restaurant/${id}/`, () =>
    answer("GET /v1/restaurants/{id}", { path: { id } }),
  ).value;

/** Follows an order until it has ended or the page is closed. */
export const useLiveOrder = (id: string): LiveOrder => {
  const order = orderOf(id);
  const status = contentOf<OrderStatus>(`status/${id}`);
  const seen = useSignal<Seen | undefined>();
  const path = { order_id: id };
  const readOrder = () => answer("GET /v1/order/{order_id}", { path });
  const readStatus = () => answer("GET /v1/order/{order_id}/status", { path });
  const showCourier = () => {
    const courier = status.value?.courier;
    seen.value = courier ? (seenOf(courier) ?? seen.value) : undefined;
  };
  const load = async () => {
    await Promise.all([order.refresh(readOrder), status.refresh(readStatus)]);
    showCourier();
  };
  const isEnded = order.value !== undefined && isOver(order.value);
  const endedAgo = () => now() - Date.parse(order.value?.timeline.at(-1)?.at ?? "");
  const readIfRecent = () => endedAgo() < HOUR_MS && order.refresh(readOrder);
  // The desk may correct a wrong "delivered", and the stream has ended by then.
  const readSeldom = () => now() - (order.at ?? 0) >= endedAgo() * PAUSE_SHARE && readIfRecent();
  usePolling(isEnded && order.value?.delivery_state === "delivered", readSeldom);
  usePolling(isEnded && Boolean(order.value?.conversation), () => order.refresh(readOrder));
  // A customer may be back from their bank before it has reported a late payment.
  const mayBePaid = order.value?.payments?.some((it) => it.at_once && it.state !== "captured");
  usePolling(isEnded && mayBePaid === true, readIfRecent, LATE_PAYMENT_MS);
  useEffect(() => {
    void load();
    if (isEnded) {
      // The menu counts the orders that have not ended.
      void loadOrders();
      return;
    }
    const end = new AbortController();
    const listener = {
      // A request may have failed while there was no network.
      onOpen: () => (order.error ?? status.error) !== undefined && void load(),
      onEvent: (_: Event, hasState: boolean) => hasState || void load(),
      onState: (state: StreamedOrder) => {
        status.take(state.status, state.index);
        order.take(state.order, state.index);
        showCourier();
      },
      onAlive: (hasState: boolean) => hasState && status.confirm(),
      silent_ms: SILENT_MS,
      onPosition: (courier: CourierOnMap) => {
        seen.value = seenOf(courier) ?? seen.value;
      },
    };
    const asked = { path, query: { with_state: true, only_changes: true }, signal: end.signal };
    // If the stream is rejected, loading the order fails with the same error and shows it.
    follow("GET /v1/order/{order_id}/stream", asked, listener).catch(() => undefined);
    const poll = () => document.hidden || status.isStreamed || status.load(readStatus);
    const timer = setInterval(poll, ARRIVAL_MS);
    return () => {
      end.abort();
      clearInterval(timer);
    };
  }, [id, isEnded]);
  return { order, status, seen, load };
};
