/** Public coupons of a restaurant, in words. */

import { inCurrency, money, percent } from "../../core/format.ts";
import type { CouponOffer, Restaurant } from "../../core/schema.ts";
import { t } from "../../core/texts/customer/index.ts";
import { wish } from "../wish.ts";

/** Coupons that are of use for the chosen kind of order. */
export const offersOf = (restaurant: Restaurant | undefined): CouponOffer[] =>
  (restaurant?.offers ?? []).filter(
    ({ gives }) => gives !== "free_delivery" || wish().fulfilment === "delivery",
  );

export const discountOf = ({ gives }: CouponOffer): string => {
  if (gives === "free_delivery") return t("free_delivery");
  if ("fixed" in gives) return `−${money(inCurrency(gives.fixed.amount))}`;
  const { millionths, up_to: most } = gives.percent;
  const share = `−${percent(millionths / 1_000_000)}`;
  return most ? `${share} ${t("offer_up_to", { amount: money(inCurrency(most)) })}` : share;
};

export const conditionsOf = ({ minimum, first_order }: CouponOffer): string[] => [
  ...(minimum > 0 ? [t("offer_from", { amount: money(inCurrency(minimum)) })] : []),
  ...(first_order ? [t("offer_first")] : []),
];

/** Describes a coupon: "−€5.00 · from €15.00". Free delivery names its code, unlike a fee of 0. */
export const offerWords = (offer: CouponOffer): string => {
  const discount = discountOf(offer);
  const gives =
    offer.gives === "free_delivery" ? t("offer", { discount, code: offer.code }) : discount;
  return [gives, ...conditionsOf(offer)].join(" · ");
};
