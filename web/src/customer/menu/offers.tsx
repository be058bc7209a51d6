/** Offers and public coupons of a restaurant: above its menu, on dishes and in the basket. */

import { useEffect } from "preact/hooks";
import { answer } from "../../core/api/nodes.ts";
import { contentOf } from "../../core/api/store.ts";
import { date, inCurrency, list, money } from "../../core/format.ts";
import { account } from "../../core/login/session.ts";
import type { Quote, RestaurantOffer, RestaurantOffers } from "../../core/schema.ts";
import { t as offerText } from "../../core/texts/offers/index.ts";
import { t } from "../../core/texts/storefront/index.ts";
import { inWords, shownLines, sumOf } from "../../screens/dishes/menus.ts";
import { conditionsOf, hoursWords } from "../../screens/offers/conditions.ts";
import { discountOf } from "../../screens/offers/words.ts";
import { Badge } from "../../ui/badge.tsx";
import { Icon } from "../../ui/icon.tsx";
import { applyCoupon, couponOf, linesOf } from "../basket-changes.ts";
import { restaurantOf } from "../restaurant.ts";
import { wantedAt, wish } from "../wish.ts";
import { covers, isReached, progressOf } from "./offer-progress.ts";
import { menuOf } from "./read.ts";

/** Interval at which an open page notices that the hours of an offer have begun or ended. */
const AGAIN_MS = 60_000;

/** `undefined` for a restaurant without offers. Some may begin before a later time slot. */
const contentAt = (id: string) => {
  const [restaurant, { at, fulfilment }] = [restaurantOf(id).value, wish()];
  const mayHave = at || restaurant?.promotion || restaurant?.offers?.length;
  return mayHave
    ? contentOf<RestaurantOffers>(`offers/${id}/${fulfilment}/${at ?? ""}`)
    : undefined;
};

/** Loads the offers for this customer, and for the chosen time and kind of order. */
export const useOffers = (id: string) => {
  const content = contentAt(id);
  useEffect(() => {
    const query = { at: wish().at, fulfilment: wish().fulfilment };
    const read = () => answer("GET /v1/restaurants/{id}/offers", { path: { id }, query });
    void content?.refresh(read);
    const again = () =>
      !document.hidden && content?.value?.data.some((it) => it.hours) && content.refresh(read);
    const timer = setInterval(again, AGAIN_MS);
    return () => clearInterval(timer);
  }, [content, account.value]);
};

/** Offers of a restaurant. Until they are loaded, these are its plain public coupons. */
export const offersOf = (id: string): RestaurantOffer[] =>
  contentAt(id)?.value?.data ??
  (restaurantOf(id).value?.offers ?? [])
    .filter(({ gives }) => gives !== "free_delivery" || wish().fulfilment === "delivery")
    .map((offer) => ({ ...offer, coupon_id: "", in_hours: true }));

/** Lists an offer's conditions, and names its dishes by their categories if these are whole. */
export const conditionsAt = (id: string, offer: RestaurantOffer): string[] => {
  if (!offer.dish_ids) return conditionsOf({ ...offer, some_dishes: false });
  const categories = menuOf(id).value?.categories ?? [];
  const touched = categories.filter((it) => it.dish_ids.some((dish) => covers(offer, dish)));
  const areWhole = touched.every((it) => it.dish_ids.every((dish) => covers(offer, dish)));
  const names = areWhole && touched.length <= 2 && list(touched.map((it) => inWords(it.title)));
  return conditionsOf(offer, names || offerText("some_dishes"));
};

const detailsOf = (id: string, offer: RestaurantOffer): string => {
  const { automatic, code, until, stamps, every_nth_order: nth, in_hours } = offer;
  const full = (nth ?? 1) - 1;
  return [
    nth ? t("stamps", { stamps: Math.min(stamps ?? 0, full), full }) : "",
    automatic ? "" : code,
    ...conditionsAt(id, offer),
    // A coupon that ends at midnight is not valid on the day that begins then.
    until ? t("offer_until", { date: date(Date.parse(until) - 1) }) : "",
    in_hours ? automatic && t("no_code") : t("other_hours"),
  ]
    .filter(Boolean)
    .join(" · ");
};

/** Offers above a menu. One tap keeps a coupon with the basket, another removes it. */
export const Offers = ({ id }: { id: string }) => (
  <div class="deals">
    {offersOf(id).map((offer) => {
      const { code } = offer;
      const isOn = couponOf(id).toUpperCase() === code.toUpperCase();
      const words = (
        <span class="grow">
          <b>{discountOf(offer)}</b>
          <bdi class="small detail">{detailsOf(id, offer)}</bdi>
        </span>
      );
      return offer.automatic ? (
        <p key={code} class="side">
          {words}
        </p>
      ) : (
        <button
          key={code}
          type="button"
          class="side"
          aria-pressed={isOn}
          onClick={() => applyCoupon(id, isOn ? "" : code)}
        >
          {words}
          {isOn && <Icon name="check" />}
          <b class="small">{t(isOn ? "offer_kept" : "offer_use")}</b>
        </button>
      );
    })}
  </div>
);

/** Marks a dish for which an offer gives a discount at the chosen time. */
export const DishOffer = ({ id, dish }: { id: string; dish: string }) => {
  const isOnDishes = (it: RestaurantOffer) =>
    it.gives !== "free_delivery" && !it.off_delivery && !it.every_nth_order && !it.first_order;
  // An amount off the whole basket is no property of a dish.
  const isOnEach = (it: RestaurantOffer) =>
    it.every_nth_item || (typeof it.gives === "object" && "percent" in it.gives) || it.some_dishes;
  const offer = offersOf(id).find(
    (it) => it.automatic && it.in_hours && isOnDishes(it) && isOnEach(it) && covers(it, dish),
  );
  const from =
    offer?.minimum && offerText("offer_from", { amount: money(inCurrency(offer.minimum)) });
  return offer ? (
    <Badge kind="good">{[discountOf(offer), from].filter(Boolean).join(" ")}</Badge>
  ) : null;
};

/** Says what the basket gets from offers without a code, and what it still lacks for them. */
export const offerNotes = (id: string, quote?: Quote): string[] => {
  const [menu, lines] = [menuOf(id).value, linesOf(id)];
  const sum = menu ? sumOf(shownLines(menu, lines, wish().fulfilment, wantedAt())) : 0;
  const offers = offersOf(id).filter((it) => it.automatic);
  const all = offers.map((it) => ({ it, offer: discountOf(it), ...progressOf(it, lines, sum) }));
  const reached = all.filter(isReached);
  if (couponOf(id)) return reached.map(({ offer }) => t("code_wins", { offer }));
  const used = quote?.receipt.coupon;
  const name = all.find(({ it }) => it.coupon_id === used?.coupon_id)?.offer ?? t("any_offer");
  const saves = used ? [t("offer_saves", { offer: name, amount: money(used.amount) })] : [];
  const lacks = all.flatMap((one) => {
    const { offer, it } = one;
    if (one.is === "lacks_dishes") return t(one.is, { offer, count: one.count });
    if (one.is === "lacks_amount")
      return t(one.is, { offer, amount: money(inCurrency(one.amount)) });
    return one.is === "lacks_time" ? t(one.is, { offer, hours: hoursWords(it.hours ?? {}) }) : [];
  });
  const missed = quote && !used ? reached.map(({ offer }) => t("not_given", { offer })) : [];
  return [
    ...saves,
    ...missed,
    ...lacks,
    ...(!quote && reached.length > 0 ? [t("at_checkout")] : []),
  ];
};

export const OfferNotes = ({ id, quote }: { id: string; quote?: Quote }) => (
  <>
    {offerNotes(id, quote).map((note) => (
      <p key={note} class="gain small" role="status">
        {note}
      </p>
    ))}
  </>
);
