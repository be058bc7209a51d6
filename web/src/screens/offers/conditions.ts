/** Hours, dishes and limits of coupons and offers. */

import { language } from "../../core/language.ts";
import type { Coupon, Hours } from "../../core/schema.ts";
import { t } from "../../core/texts/offers/index.ts";
import { DAYS, dayName } from "../../core/time/week.ts";
import { limitsOf, type Terms } from "./words.ts";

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
  const isForSome = terms.some_dishes || terms.dishes?.length || terms.categories?.length;
  return [
    dishes ?? (isForSome ? t("some_dishes") : ""),
    terms.hours ? hoursWords(terms.hours) : "",
    ...limitsOf(terms),
  ].filter(Boolean);
};

/**
 * Says why lists no longer show a coupon. With `low_budget`, an offer has less left than its average
 * discount, and smaller orders still get it.
 */
export const shortageOf = (coupon: Coupon): "used_up" | "low_budget" | undefined => {
  const { used, total, spent, budget, gives, automatic } = coupon;
  const left = budget ? budget - spent.amount : Number.POSITIVE_INFINITY;
  if ((total && used >= total) || left <= 0) return "used_up";
  if (automatic && used > 0)
    return left < Math.floor(spent.amount / used) ? "low_budget" : undefined;
  const amount = typeof gives === "object" && "fixed" in gives ? gives.fixed.amount : 1;
  // A voucher, whose budget is its amount, can be spent to the last cent.
  return left < amount && amount !== budget ? "used_up" : undefined;
};
