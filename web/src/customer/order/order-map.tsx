/** Map with the restaurant, the customer's address, and the courier. */

import type { Order } from "../../core/schema.ts";
import { t } from "../../core/texts/customer-order/index.ts";
import { MapView, type Pin } from "../../ui/map-view.tsx";
import { type Seen, useRestaurantOf } from "./live.ts";

type OrderMap = { order: Order; courier?: string | null; seen: Seen | undefined };

export const OrderMap = ({ order, courier, seen }: OrderMap) => {
  const restaurant = useRestaurantOf(order);
  const pins: Pin[] = [];
  if (restaurant) {
    pins.push({ name: "kitchen", at: restaurant.position, label: restaurant.name, icon: "pot" });
  }
  if (order.address) {
    const at = order.address.point;
    pins.push({ name: "door", at, label: t("your_door"), icon: "home", kind: "good" });
  }
  if (seen) {
    const label = courier ?? t("courier");
    pins.push({ name: "courier", at: seen.at, label, icon: "bike", kind: "warm" });
  }
  return <MapView label={t("map")} pins={pins} room={ROOM} />;
};
/** The panel and the scale cover the lower edge of the map. */
const ROOM = { top: 40, bottom: 80 };
