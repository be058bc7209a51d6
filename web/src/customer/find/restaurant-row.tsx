/** Restaurant in a list, with delivery time, delivery fee and rating. */

import type { ComponentChildren } from "preact";
import { day, distance, inCurrency, money, percent, time } from "../../core/format.ts";
import type { CouponOffer, RestaurantSummary } from "../../core/schema.ts";
import { t } from "../../core/texts/customer/index.ts";
import { Badge } from "../../ui/badge.tsx";
import { Picture } from "../../ui/picture.tsx";
import { Rating } from "../../ui/stars.tsx";
import { minutesRange } from "../arrival.ts";
import { pages } from "../pages.ts";
import { sourceOf } from "../pictures.ts";
import { wish } from "../wish.ts";

/** Formats a cuisine: "Fast food" for `fast_food`. */
export const cuisineName = (cuisine: string): string =>
  cuisine.slice(0, 1).toUpperCase() + cuisine.slice(1).replaceAll("_", " ");

/** Formats the opening time: "Opens at 18:30", "Opens tomorrow at 12:00" */
export const opening = (at: string | null | undefined): string => {
  if (!at) return t("closed");
  const isToday = day(at) === day(Date.now());
  return isToday
    ? t("opens_at", { time: time(at) })
    : t("opens_on", { day: day(at), time: time(at) });
};

/** Delivery fee for the current address. */
export const DeliveryFee = ({ of }: { of: RestaurantSummary }) =>
  of.delivery_fee.amount === 0 ? (
    <Badge kind="good">{t("free_delivery")}</Badge>
  ) : (
    <span class="soft">{t("delivery_fee", { amount: money(of.delivery_fee) })}</span>
  );

const discountOf = ({ gives }: CouponOffer): string => {
  if (gives === "free_delivery") return t("free_delivery");
  if ("fixed" in gives) return `−${money(inCurrency(gives.fixed.amount))}`;
  const { millionths, up_to: most } = gives.percent;
  const share = `−${percent(millionths / 1_000_000)}`;
  return most ? `${share} ${t("offer_up_to", { amount: money(inCurrency(most)) })}` : share;
};

/** Public coupon with its code and conditions: "−€5.00 with code SOUP5 · from €15.00" */
const Offer = ({ offer }: { offer: CouponOffer }) => {
  const parts = [t("offer", { discount: discountOf(offer), code: offer.code })];
  if (offer.minimum > 0) parts.push(t("offer_from", { amount: money(inCurrency(offer.minimum)) }));
  if (offer.first_order) parts.push(t("offer_first"));
  return <Badge kind="good">{parts.join(" · ")}</Badge>;
};

const Facts = ({ of }: { of: RestaurantSummary }) => {
  const { fulfilment, at } = wish();
  if (!of.open) return <Badge icon="clock">{opening(of.next_open)}</Badge>;
  const isPickup = fulfilment === "pickup";
  return (
    <>
      {of.minutes && !at ? <b class="number">{minutesRange(of)}</b> : null}
      {isPickup && of.distance_m != null && <span class="soft">{distance(of.distance_m)}</span>}
      {!isPickup && <DeliveryFee of={of} />}
    </>
  );
};

type Shown = {
  restaurant: RestaurantSummary;
  /** Search results in this restaurant, which replace its description. */
  children?: ComponentChildren;
  /** Dish at which the menu opens. */
  dish?: string;
};

export const RestaurantRow = ({ restaurant: of, children, dish }: Shown) => {
  const id = of.restaurant_id;
  const address = pages.to("menu", { id }, dish ? { dish } : {});
  const said = of.description ?? of.cuisines.map(cuisineName).join(" · ");
  return (
    <li>
      <a class={of.open ? "restaurant" : "restaurant shut"} href={address}>
        <Picture src={sourceOf(of.picture, 320)} cuisines={of.cuisines} />
        <span class="grow">
          <span class="side">
            <bdi class="grow title">{of.name}</bdi>
            {of.rating ? <Rating value={of.rating} people={of.rating_count} /> : null}
          </span>
          <span class="said soft">{children ?? <bdi>{said}</bdi>}</span>
          <span class="facts">
            <Facts of={of} />
            {of.offer && <Offer offer={of.offer} />}
          </span>
        </span>
      </a>
    </li>
  );
};
