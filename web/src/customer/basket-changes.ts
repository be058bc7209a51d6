/** Reads and changes the lines of a basket and the entries of its payment page. */

import type { BasketLine } from "../core/schema.ts";
import { now } from "../core/time/clock.ts";
import { type Basket, type Checkout, kept, store } from "./baskets.ts";

const UNTOUCHED: Checkout = {
  note: "",
  coupon: "",
  typedCoupon: "",
  tip: 0,
  saveCard: false,
  contactless: false,
  pin: false,
};

/** Maximum quantity of one line, as the server allows it. */
export const MOST_OF_ONE = 99;

const write = (restaurant_id: string, change: Partial<Basket>) => {
  const before = kept.value[restaurant_id] ?? { restaurant_id, name: "", lines: [] };
  store({ ...kept.value, [restaurant_id]: { ...before, ...change, changed_at: now() } });
};

/** Deletes a basket with the entries of its payment page. */
export const forgetBasket = (restaurant_id: string) => {
  const { [restaurant_id]: _, ...others } = kept.value;
  store(others);
};

export const checkoutOf = (restaurant_id: string): Checkout => ({
  ...UNTOUCHED,
  ...kept.value[restaurant_id]?.checkout,
});

/** Changes the given entries of the payment page and keeps the others. */
export const putCheckout = (restaurant_id: string, change: Partial<Checkout>) =>
  write(restaurant_id, { checkout: { ...checkoutOf(restaurant_id), ...change } });

/** Uses a coupon for the next order at a restaurant, also before a dish is chosen. "" removes it. */
export const applyCoupon = (restaurant_id: string, code: string) =>
  putCheckout(restaurant_id, { coupon: code.trim(), typedCoupon: code.trim() });

/** Code of the applied coupon, or "". */
export const couponOf = (restaurant_id: string): string => checkoutOf(restaurant_id).coupon;

/** Lines of the basket for this restaurant. */
export const linesOf = (restaurant_id: string): BasketLine[] =>
  kept.value[restaurant_id]?.lines ?? [];

/** Replaces all lines in the basket of a restaurant. */
export const putLines = (restaurant_id: string, name: string, lines: BasketLine[]) =>
  write(restaurant_id, { name, lines });

/**
 * Key for comparing lines. Two lines are the same if dish, options, note and replacement are equal.
 */
const manner = ({ dish_id, options = [], note, if_unavailable }: BasketLine) => {
  const sorted = options
    .map((one) => `${one.option_id}*${one.quantity ?? 1}`)
    .sort((a, b) => a.localeCompare(b));
  return JSON.stringify([dish_id, sorted, note ?? "", if_unavailable ?? ""]);
};

/**
 * Adds a line, or increases the quantity of the same one. `place` replaces the line at this
 * position.
 */
export const putLine = (restaurant_id: string, name: string, line: BasketLine, place?: number) => {
  const lines = linesOf(restaurant_id).filter((_, at) => at !== place);
  const same = lines.findIndex((one) => manner(one) === manner(line));
  const before = lines[same]?.quantity ?? 0;
  const quantity = Math.min(MOST_OF_ONE, before + (line.quantity ?? 1));
  const next = { ...line, quantity };
  if (same >= 0) lines[same] = next;
  else lines.splice(place ?? lines.length, 0, next);
  putLines(restaurant_id, name, lines);
};

/** Sets the quantity of a line. With 0 the line is removed. */
export const setQuantity = (restaurant_id: string, place: number, quantity: number) => {
  const basket = kept.value[restaurant_id];
  if (!basket) return;
  const lines = basket.lines
    .map((line, at) => (at === place ? { ...line, quantity } : line))
    .filter((line) => (line.quantity ?? 1) > 0);
  putLines(restaurant_id, basket.name, lines);
};
