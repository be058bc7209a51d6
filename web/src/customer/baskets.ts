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

/** Baskets by restaurant. Only {@link store} changes them. */
export const kept = signal<Record<string, Basket>>({});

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

export const store = (all: Record<string, Basket>) => {
  kept.value = all;
  small.write(NAME, all);
};
onForget(() => store({}), NAME);

/** All baskets with dishes, the one that was changed last first. */
export const baskets = (): Basket[] =>
  Object.values(kept.value)
    .filter(({ lines }) => lines.length > 0)
    .sort((a, b) => b.changed_at - a.changed_at);

/** Total number of dishes in these lines. */
export const countOf = (lines: BasketLine[]): number =>
  lines.reduce((sum, { quantity }) => sum + (quantity ?? 1), 0);
