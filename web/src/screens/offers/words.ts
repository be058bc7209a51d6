/** Describes coupons and offers in words. The customer's first page loads this file. */

import { inCurrency, money, taxRate } from "../../core/format.ts";
import type { CouponOffer, CouponTerms } from "../../core/schema.ts";
import { t } from "../../core/texts/offers/index.ts";

/** Terms as their maker sees them, or as customers do. */
export type Terms = CouponTerms & Partial<Pick<CouponOffer, "some_dishes">>;

export const WHOLE = 1_000_000;

const amount = (value: number) => money(inCurrency(value));

const sizeOf = ({ gives, every_nth_item: all, off_delivery }: Terms): string => {
  if (gives === "free_delivery") return t("free_delivery");
  const { millionths, up_to: most } = "percent" in gives ? gives.percent : { millionths: 0 };
  if (all && millionths === WHOLE && !most) return t("one_free", { all, paid: all - 1 });
  const size = `−${"fixed" in gives ? amount(gives.fixed.amount) : taxRate(millionths)}`;
  const discount = most ? `${size} ${t("offer_up_to", { amount: amount(most) })}` : size;
  if (off_delivery) return t("off_delivery", { discount });
  return all ? t("one_of", { discount, all }) : discount;
};

/** Names the discount: "−20%", "2 for 1" or "−€10.00 after 9 stamps". */
export const discountOf = (terms: Terms): string =>
  terms.every_nth_order
    ? t("card", { discount: sizeOf(terms), count: terms.every_nth_order - 1 })
    : sizeOf(terms);

/** Lists the conditions that depend on the basket's price and on the customer. */
export const limitsOf = ({ minimum = 0, first_order }: Terms): string[] => [
  minimum > 0 ? t("offer_from", { amount: amount(minimum) }) : "",
  first_order ? t("offer_first") : "",
];

/** Describes an offer: "−€5.00 · from €15.00". Free delivery names its code, unlike a fee of 0. */
export const offerWords = (terms: Terms): string => {
  const [discount, { code, gives, automatic }] = [discountOf(terms), terms];
  const first = gives === "free_delivery" && !automatic ? t("offer", { discount, code }) : discount;
  return [first, terms.some_dishes && t("some_dishes"), ...limitsOf(terms)]
    .filter(Boolean)
    .join(" · ");
};
