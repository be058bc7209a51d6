/** Map with the food and the courier, and the contacts of all people involved in an order. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { follow } from "../../core/api/follow.ts";
import { call } from "../../core/api/nodes.ts";
import { contentOf } from "../../core/api/store.ts";
import { ago } from "../../core/format.ts";
import type { CourierOnMap, Order, OrderParty, StreamedOrder } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { Photo } from "../../screens/photo.tsx";
import { MapView, type Pin } from "../../ui/map-view.tsx";
import { couriers, readCouriers } from "../now/overview.ts";
import { pageOf } from "../pages.ts";
import { Facts } from "../parts/facts.tsx";
import { shortOf } from "../parts/short.ts";
import { ShowContact } from "../people/contact.tsx";
import { restaurant, useRestaurants } from "../people/restaurants.ts";
import { courierName } from "../plans/courier-name.ts";
import { may } from "../rights.ts";
import { isOver } from "./worth.ts";

/** Returns whether the page follows the stream of this order. */
export const hasStream = (order: Order): boolean => Boolean(order.courier_id) && !isOver(order);

/**
 * Position of the courier from the stream of this order. Until the first event, the one from the
 * map of the city is used. The stream also keeps the order current.
 */
const useCourier = (
  order: Order,
  load: () => unknown,
): { at: CourierOnMap["position"]; seen?: number } | undefined => {
  const told = useSignal<(CourierOnMap & { seen: number }) | undefined>(undefined);
  const { order_id: id, courier_id: courier } = order;
  const isRiding = hasStream(order);
  useEffect(() => {
    if (!isRiding) return;
    void couriers().load(readCouriers);
    const end = new AbortController();
    const onPosition = (found: CourierOnMap) => {
      told.value = { ...found, seen: Date.now() - (found.age_ms ?? 0) };
    };
    const onState = (state: StreamedOrder) =>
      contentOf<Order>(`order/${id}`).take(state.order, state.index);
    const onEvent = (_: unknown, hasState: boolean) => hasState || void load();
    const listener = { onEvent, onPosition, onState };
    const asked = { path: { order_id: id }, query: { with_state: true }, signal: end.signal };
    follow("GET /v1/order/{order_id}/stream", asked, listener).catch(load);
    return () => end.abort();
  }, [id, isRiding]);
  if (!isRiding) return undefined;
  if (told.value?.courier_id === courier)
    return { at: told.value?.position, seen: told.value?.seen };
  const known = couriers().value?.data.find(({ courier_id }) => courier_id === courier);
  const seen = (couriers().at ?? 0) - (known?.age_ms ?? 0);
  return known?.position ? { at: known.position, seen } : undefined;
};

/** Recognises a point that cold storage has rounded to 0.01°. A pin would show another house. */
const isRounded = ({ lat, lng }: { lat: number; lng: number }) =>
  [lat, lng].every((degrees) => Number(degrees.toFixed(2)) === degrees);

export const Way = ({ order, onDone }: { order: Order; onDone: () => unknown }) => {
  const rider = useCourier(order, onDone);
  useRestaurants();
  const { address, restaurant_id: kitchen, courier_id: courier, delivery_state: state } = order;
  const pins: Pin[] = [];
  const start = restaurant(kitchen)?.position;
  if (start) pins.push({ name: "kitchen", at: start, label: order.restaurant_name, icon: "pot" });
  if (address && !(isOver(order) && isRounded(address.point))) {
    pins.push({
      name: "door",
      at: address.point,
      label: address.lines,
      icon: "home",
      kind: "good",
    });
  }
  if (rider?.at) {
    const label = t("courier_seen", { ago: ago(rider.seen ?? 0) });
    pins.push({ name: "courier", at: rider.at, label, icon: "bike", kind: "warm" });
  }
  const party = (which: OrderParty, id: string, name = shortOf(id)) => (
    <div key={id} class="party">
      <a href={pageOf(id)}>
        <bdi>{name}</bdi>
      </a>
      <ShowContact order={order.order_id} party={which} />
    </div>
  );
  return (
    <section class="card stack">
      <h2>{say("fulfilment", order.fulfilment)}</h2>
      <Facts
        of={[
          [
            t("customer"),
            order.account_id &&
              party("customer", order.account_id, order.customer_name ?? undefined),
          ],
          [t("address"), address && <bdi>{address.lines}</bdi>],
          [t("door_note"), address?.door_note && <bdi>{address.door_note}</bdi>],
          [t("restaurant"), party("restaurant", kitchen, order.restaurant_name)],
          [t("courier"), courier && party("courier", courier, courierName(courier))],
        ]}
      />
      {pins.length > 0 && <MapView label={t("way")} pins={pins} />}
      {state && (
        <p>
          <b>{say("delivery", state)}</b>
          {rider?.seen && (
            <span class="soft"> · {t("courier_seen", { ago: ago(rider.seen) })}</span>
          )}
        </p>
      )}
      {order.has_photo && may("support") && (
        <Photo
          name={order.order_id}
          label={t("proof")}
          read={() =>
            call("GET /v1/order/{order_id}/proof/{kind}", {
              path: { order_id: order.order_id, kind: "photo" },
            })
          }
        />
      )}
      <code class="soft small">{order.order_id}</code>
    </section>
  );
};
