/** Converts numbers between the format that users enter and that of the API. */

import { count, decimalsOf, inMiles, longUnit } from "../core/format.ts";
import { amountOf, decimalOf } from "../core/typed-number.ts";

/** Unit of a number. The API stores each as an integer in a small unit. */
export type Unit =
  "money" | "per_km" | "percent" | "factor" | "hours" | "minutes" | "seconds" | "metres" | "count";

type Scale = { by: number; digits: number };
const SCALES: Record<Exclude<Unit, "money" | "per_km">, Scale> = {
  percent: { by: 10_000, digits: 4 },
  // Surcharges are stored as factors: 1250000 millionths are a surcharge of 25 %.
  factor: { by: 10_000, digits: 4 },
  hours: { by: 3_600_000, digits: 2 },
  minutes: { by: 60_000, digits: 2 },
  seconds: { by: 1_000, digits: 0 },
  metres: { by: 1, digits: 0 },
  count: { by: 1, digits: 0 },
};
const scaleOf = (unit: Unit, currency: string): Scale => {
  if (unit === "metres" && inMiles()) return { by: longUnit()[1], digits: 2 };
  if (unit !== "money" && unit !== "per_km") return SCALES[unit];
  const digits = decimalsOf(currency);
  return { by: 10 ** digits, digits };
};

const FIELDS: [unit: Unit, names: string][] = [
  [
    "money",
    `base per_100m free_from service service_at_most small_below small_fee bag minimum budget amount
      up_to pin_from callout_fee courier_base claim_limit uncollected_allowance
      unconfirmed_cash_limit`,
  ],
  ["minutes", "late_cancel_ms no_courier_cancel_ms"],
  ["per_km", "courier_per_km"],
  ["factor", "factor_millionths"],
  ["minutes", "quote_ms pay_by_ms accept_ms substitution_ms no_courier_ms"],
  ["hours", "claim_answer_ms tip_ms"],
  ["seconds", "review_ms offer_ms alert_push_ms alert_sms_ms alert_call_ms alert_operators_ms"],
  ["metres", "included_m half_score_m to_restaurant_m to_door_m"],
];

/** Unit of a field in the API. */
export const unitOf = (field: string): Unit =>
  FIELDS.find(([, names]) => names.split(/\s+/).includes(field))?.[0] ??
  (field.endsWith("millionths") ? "percent" : "count");

const OPTIONAL =
  "base free_from service_at_most pin_from per_person total budget up_to unconfirmed_cash_limit".split(
    " ",
  );

/** Whether a field may be empty, which means that there is no limit. */
export const isOptional = (field: string): boolean => OPTIONAL.includes(field);

const SIGNS: Partial<Record<Unit, string>> = {
  percent: "%",
  factor: "%",
  hours: "h",
  minutes: "min",
  seconds: "s",
  metres: "m",
};

export const longSign = (): string => (inMiles() ? "mi" : "km");

/** Sign of the unit in which a number is typed. */
export const signOf = (unit: Unit, currency: string): string => {
  if (unit === "money" || unit === "per_km") return currency;
  return unit === "metres" && inMiles() ? longSign() : (SIGNS[unit] ?? "");
};

/** Converts an amount for each kilometre to that for each mile, in a country with miles. */
export const perLongUnit = (amount: number): number => Math.round((amount * longUnit()[1]) / 1_000);

/** Factor 1 in millionths. */
const ONE = 1_000_000;

/** Formats a number of the API for a field: "2.5" or "2,5" for 25000 millionths. */
export const typedOf = (value: number | null | undefined, unit: Unit, currency: string): string => {
  if (value == null) return "";
  if (unit === "per_km") return typedOf(perLongUnit(value), "money", currency);
  const { by, digits } = scaleOf(unit, currency);
  const number = (unit === "factor" ? value - ONE : value) / by;
  const text = unit === "money" ? number.toFixed(digits) : `${Number(number.toFixed(digits))}`;
  return text.replace(".", count(1.5, 1).charAt(1));
};

/** Parses a typed number. `undefined` if it is invalid. */
export const numberOf = (typed: string, unit: Unit, currency: string): number | undefined => {
  if (unit === "money") return amountOf(typed, currency)?.amount;
  if (unit === "per_km") {
    const amount = numberOf(typed, "money", currency);
    return amount && Math.round((amount * 1_000) / longUnit()[1]);
  }
  const { by, digits } = scaleOf(unit, currency);
  const read = decimalOf(typed.replace(new RegExp(`${signOf(unit, currency)}\\s*$`), ""), digits);
  if (read === undefined) return undefined;
  const value = Math.round((read * by) / 10 ** digits);
  return unit === "factor" ? value + ONE : value;
};
