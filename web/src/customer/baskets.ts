/**
 * Baskets of the customer, one for each restaurant, so that looking at another menu loses nothing.
 * They are stored on the device with the entries of the payment page, until the order or a logout.
 */

import { signal } from "@preact/signals";
import { keptAs, small } from "../core/device/device.ts";
import { onForget } from "../core/login/session.ts";
import type { BasketLine, InvoiceTo } from "../core/schema.ts";
import { now } from "../core/time/clock.ts";
import type { MeansChoice } from "./pay/cards.ts";

/** Entries of the payment page. Address, time and pickup are in `wish.ts`. */
export type Checkout = {
  /** Note for the restaurant. */
  note: string;
  /** Allergies that were added (true) or removed (false). The others follow the filter. */
  allergies?: Record<string, boolean>;
  /** Number and name for this order. `undefined` until the customer changes the suggested ones. */
  phone?: string;
  recipient?: string;
  /** Coupon code with which the price is calculated, and the text in its field. */
  coupon: string;
  typedCoupon: string;
  tip: number;
  /** Text in the field for another amount. `undefined` while a suggested tip is chosen. */
  typedTip?: string;
  /** Way to pay. `undefined` means the default one. */
  means?: MeansChoice;
  saveCard: boolean;
  contactless: boolean;
  pin: boolean;
  /** Person or business that the receipt names. */
  buyer?: InvoiceTo;
};

const UNTOUCHED: Checkout = {
  note: "",
  coupon: "",
  typedCoupon: "",
  tip: 0,
  saveCard: false,
  contactless: false,
  pin: false,
};

export type Basket = {
  restaurant_id: string;
  /** Name of the restaurant, to show it in the list of baskets. */
  name: string;
  lines: BasketLine[];
  /** Outlasts the lines, so that replacing the only dish loses nothing. */
  checkout?: Checkout;
  changed_at: number;
};

const NAME = "baskets";
const KEEP_MS = 3 * 24 * 3_600_000;
/** Maximum quantity of one line, as the server allows it. */
export const MOST_OF_ONE = 99;

const kept = signal<Record<string, Basket>>({});

const read = () => {
  const all = Object.values(small.read<Record<string, Basket>>(NAME) ?? {});
  const young = all.filter(({ changed_at: at }) => at > now() - KEEP_MS);
  kept.value = Object.fromEntries(young.map((basket) => [basket.restaurant_id, basket]));
};

/**
 * Reads the stored baskets. Must be called once, after the app has set its name for the storage.
 */
export const recallBaskets = () => {
  read();
  // Another tab has changed a basket.
  window.addEventListener("storage", ({ key }) => {
    if (key === keptAs(NAME)) read();
  });
};

const store = (all: Record<string, Basket>) => {
  kept.value = all;
  small.write(NAME, all);
};
onForget(() => store({}), NAME);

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

/** All baskets with dishes, the one that was changed last first. */
export const baskets = (): Basket[] =>
  Object.values(kept.value)
    .filter(({ lines }) => lines.length > 0)
    .sort((a, b) => b.changed_at - a.changed_at);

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

/** Total number of dishes in these lines. */
export const countOf = (lines: BasketLine[]): number =>
  lines.reduce((sum, { quantity }) => sum + (quantity ?? 1), 0);
