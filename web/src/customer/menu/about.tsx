/** Head of a menu: picture, time and fee, offers, and why the restaurant takes no orders. */

import { useSignal } from "@preact/signals";
import { usePolling } from "../../core/api/polling.ts";
import { cuisineNames } from "../../core/food/cuisines.ts";
import { day, money, time } from "../../core/format.ts";
import type { OpenState, Restaurant } from "../../core/schema.ts";
import { t as first } from "../../core/texts/customer/index.ts";
import { t } from "../../core/texts/customer-menu/index.ts";
import { t as shop } from "../../core/texts/shops/index.ts";
import { t as store } from "../../core/texts/storefront/index.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Rating } from "../../ui/rating.tsx";
import { Cover } from "../cover.tsx";
import { opening, Trip } from "../find/restaurant-row.tsx";
import { isOrderable } from "../find/sample.ts";
import { Where } from "../find/where.tsx";
import { restaurantOf } from "../restaurant.ts";
import { ShortageNotice } from "../shortage.tsx";
import { useSlots } from "../slots.ts";
import { wish, wishFor } from "../wish.ts";
import { AboutSheet } from "./about-sheet.tsx";
import { Avoid } from "./avoid.tsx";
import { Offers } from "./offers.tsx";
import { readRestaurant } from "./read.ts";
import { ShareButton } from "./share.tsx";

export const About = ({ restaurant: of }: { restaurant: Restaurant }) => {
  const sheet = useSignal<"about" | "where" | undefined>();
  const show = (name?: typeof sheet.value) => () => {
    sheet.value = name;
  };
  const { fulfilment, at } = wish();
  const state = of[fulfilment];
  const takesOrders = isOrderable(of);
  const { restaurant_id: id, courier_shortage } = of;
  const shortage = takesOrders && fulfilment === "delivery" && !at && courier_shortage;
  usePolling(Boolean(shortage), () => restaurantOf(id).load(readRestaurant(id)));
  return (
    <section class="about stack" aria-label={t("about")}>
      <Cover of={of} size="wide" />
      <ShareButton of={of} />
      <p class="side wrap facts">
        {of.rating ? <Rating value={of.rating} people={of.rating_count} /> : null}
        <bdi class="strong">{cuisineNames(of.cuisines)}</bdi>
        {of.sample_hours && <Badge>{first("sample_hours")}</Badge>}
      </p>
      {of.description && (
        <p class="soft">
          <bdi>{of.description}</bdi>
        </p>
      )}
      {takesOrders && <Terms of={of} />}
      {takesOrders && (
        <button type="button" class="more" onClick={show("where")}>
          <Icon name={fulfilment === "pickup" ? "bag" : "place"} />
          <bdi>{whereAndWhen()}</bdi>
          <Icon name="down" />
        </button>
      )}
      <div class="side wrap actions">
        <Avoid />
        <Button onPress={show("about")}>{store("info")}</Button>
      </div>
      {of.sample && (
        <div class="card notice">
          <p class="strong">{first("sample")}</p>
          <p>
            {store("sample_hint")} {!takesOrders && store("sample_blocked")}
          </p>
        </div>
      )}
      {takesOrders && !at && !state.open && <Closed of={of} state={state} />}
      {shortage && <ShortageNotice id={id} shortage={shortage} hasPickup={of.pickup.open} />}
      {takesOrders && <Offers id={id} />}
      {sheet.value === "about" && <AboutSheet of={of} onClose={show()} />}
      {sheet.value === "where" && <Where done={t("show_menu")} onClose={show()} />}
    </section>
  );
};

const whereAndWhen = (): string => {
  const { door, fulfilment, at } = wish();
  const address = door ? door.street || first("here") : store("fee_unknown");
  const where = fulfilment === "pickup" ? first("pickup") : address;
  return at ? `${where} · ${day(at)} ${time(at)}` : where;
};

/** Time, fee and minimum of a delivery. */
const Terms = ({ of }: { of: Restaurant }) => {
  if (wish().fulfilment === "pickup") return null;
  const freeFrom = of.delivery_fee.amount > 0 && of.free_delivery_from;
  return (
    <p class="side wrap facts">
      <Trip of={of} />
      {of.delivers_itself && <span class="soft">{shop("delivers_itself")}</span>}
      {freeFrom && <span class="soft">{store("free_from", { amount: money(freeFrom) })}</span>}
      {of.minimum.amount > 0 && (
        <span class="soft">{t("minimum", { amount: money(of.minimum) })}</span>
      )}
    </p>
  );
};

/**
 * Shown if the restaurant is closed. Suggests pickup or delivery if only the other one is closed,
 * or a later time.
 */
const Closed = ({ of, state }: { of: Restaurant; state: OpenState }) => {
  const { fulfilment } = wish();
  const other = fulfilment === "pickup" ? "delivery" : "pickup";
  const isOtherOpen = of[other].open;
  // The first order is ready only some time after the opening.
  const at = useSlots(of.restaurant_id, Boolean(state.next_open))?.[0];
  return (
    <div class="card stack notice" role="status">
      <p class="strong">
        <Icon name="clock" />{" "}
        {state.reason === "off" ? t(`no_${fulfilment}`) : opening(state.next_open)}
      </p>
      <div class="side wrap">
        {isOtherOpen && (
          <Button onPress={() => wishFor({ fulfilment: other })}>{t(`take_${other}`)}</Button>
        )}
        {state.next_open && at && (
          <Button onPress={() => wishFor({ at })}>{t("order_for_later")}</Button>
        )}
      </div>
    </div>
  );
};
