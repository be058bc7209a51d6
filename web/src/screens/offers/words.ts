/** Describes coupons and offers in words. */

import { inCurrency, money, taxRate } from "../../core/format.ts";
import { language } from "../../core/language.ts";
import type { Coupon, CouponOffer, CouponTerms, Hours } from "../../core/schema.ts";
import { t } from "../../core/texts/offers/index.ts";
import { DAYS, dayName } from "../../core/time/week.ts";

/** Terms as their maker sees them, or as customers do. */
type Terms = CouponTerms & Partial<Pick<CouponOffer, "some_dishes">>;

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

/** Formats weekly hours: "Tue, Thu 17:00–19:00". */
export const hoursWords = (hours: Hours): string => {
  const days = new Map<string, string[]>();
  for (const day of DAYS.filter((one) => hours[one]?.length)) {
    const ranges = `${hours[day]?.join(", ")}`.replace("00:00-24:00", "").replaceAll("-", "–");
    days.set(ranges, [...(days.get(ranges) ?? []), dayName(day, language.value, "short")]);
  }
  const words = ([ranges, names]: [string, string[]]) =>
    `${names.length === DAYS.length ? t("every_day") : names.join(", ")} ${ranges}`.trim();
  return [...days].map(words).join("; ");
};

/** Lists the conditions. `dishes` names the dishes that count, if the caller knows them. */
export const conditionsOf = (terms: Terms, dishes?: string): string[] => {
  const { minimum = 0, first_order, hours, some_dishes } = terms;
  const isForSome = some_dishes || terms.dishes?.length || terms.categories?.length;
  return [
    dishes ?? (isForSome ? t("some_dishes") : ""),
    hours ? hoursWords(hours) : "",
    minimum > 0 ? t("offer_from", { amount: amount(minimum) }) : "",
    first_order ? t("offer_first") : "",
  ].filter(Boolean);
};

/** Describes an offer: "−€5.00 · from €15.00". Free delivery names its code, unlike a fee of 0. */
export const offerWords = (terms: Terms, dishes?: string): string => {
  const [discount, { code, gives, automatic }] = [discountOf(terms), terms];
  const first = gives === "free_delivery" && !automatic ? t("offer", { discount, code }) : discount;
  return [first, ...conditionsOf(terms, dishes)].join(" · ");
};

/** Whether the uses or the budget of a coupon have run out, so that lists no longer show it. */
export const isUsedUp = ({ used, total, spent, budget, gives, automatic }: Coupon): boolean => {
  const amount = typeof gives === "object" && "fixed" in gives ? gives.fixed.amount : 1;
  // A voucher, whose budget is its amount, can be spent to the last cent.
  const least = amount === budget ? 1 : amount;
  const next = automatic && used > 0 ? Math.floor(spent.amount / used) : least;
  return Boolean((total && used >= total) || (budget && spent.amount + next > budget));
};
