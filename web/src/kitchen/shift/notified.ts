/** Opens the restaurant that a notification concerns, and closes those of answered orders. */

import { effect, untracked } from "@preact/signals";
import { me } from "../../core/login/session.ts";
import { t } from "../../core/texts/kitchen/index.ts";
import { closeNotifications } from "../../screens/push/device.ts";
import { toast } from "../../ui/layout/toast.tsx";
import { orders } from "../board/current.ts";
import { pages } from "../pages.ts";
import { changeTablet, isOnShift, tablet } from "./tablet.ts";

const choose = (restaurant_id: string) => {
  const place = me.value?.restaurants.find((one) => one.restaurant_id === restaurant_id);
  if (!place || tablet.value?.restaurant_id === restaurant_id) return;
  const change = () => changeTablet({ restaurant_id });
  // During a shift the user decides, because the tablet would stop ringing for its restaurant.
  if (!isOnShift()) change();
  else {
    const action = { text: t("switch_to"), onPress: change };
    toast({ text: t("about_other", { name: place.name }), action });
  }
};

/** Follows `?restaurant=` in the address once the user's restaurants are known. */
export const followLinkedRestaurant = () =>
  effect(() => {
    const id = pages.now.value.query.get("restaurant");
    if (!(id && me.value)) return;
    const address = new URL(location.href);
    address.searchParams.delete("restaurant");
    untracked(() => {
      choose(id);
      pages.go(address.pathname + address.search, "replace");
    });
  });

let closedFor = new Set<string>();

/** Closes the notifications of new orders that somebody has answered. Runs as an effect. */
export const closeAnswered = () => {
  const answered = (orders.content().value ?? []).filter(({ state }) => state !== "placed");
  // Chromium can lose a notification if the list is read while it is being shown. So the list is
  // not read when an order comes in.
  const isNews = answered.some(({ order_id }) => !closedFor.has(order_id));
  closedFor = new Set(answered.map(({ order_id }) => order_id));
  if (!isNews) return;
  void closeNotifications(
    ({ kind, order_id }) =>
      (kind === "kitchen_new" || kind === "kitchen_again") &&
      answered.some((order) => order.order_id === order_id),
  );
};
