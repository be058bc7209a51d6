/**
 * Ways to continue if the server rejects a quote or an order. Each error is shown at the part of
 * the page that it is about, so that the customer can correct it.
 */

import type { Refusal } from "../../core/api/call-error.ts";
import type { BasketLine, ShortageCause } from "../../core/schema.ts";

/**
 * Reason why a line of the basket cannot be ordered. `wrong` means that the menu no longer offers
 * it in this way, or not at this time.
 */
export type LineTrouble = "sold_out" | "option_sold_out" | "wrong";

export type Answer =
  /** The time must be changed. `slots` are free times, or `from` is the first possible time. */
  | { about: "time"; slots: string[]; from?: string }
  /** No courier can bring the order. `slots` are times at which one can. */
  | { about: "courier"; why: ShortageCause; slots: string[] }
  /** Delivery must be replaced by pickup, or pickup by delivery. */
  | { about: "fulfilment" }
  /**
   * Some lines of the basket cannot be ordered, with the reason for each. The key is the line's
   * position.
   */
  | { about: "lines"; lines: Record<number, LineTrouble> }
  /** The address must be changed, or pickup or another restaurant must be chosen. */
  | { about: "door"; field?: "lines" | "note" }
  | { about: "coupon"; why?: string }
  /** The basket is below the minimum order. */
  | { about: "minimum"; minimum?: number }
  /** Another way to pay must be chosen. */
  | { about: "means"; cashIsBarred?: boolean }
  | { about: "tip" }
  | { about: "note" }
  | { about: "buyer"; field: string }
  | { about: "contact"; field: "phone" | "recipient" }
  /** The order was already placed. */
  | { about: "placed"; order_id: string }
  /** The price must be calculated again. */
  | { about: "price" }
  /** There is nothing to choose. The text explains the error. */
  | { about: "nothing" };

const texts = (value: unknown): string[] =>
  Array.isArray(value) ? value.filter((one) => typeof one === "string") : [];
const text = (value: unknown): string | undefined =>
  typeof value === "string" ? value : undefined;

/** Finds the lines of the basket that contain one of these dishes or options. */
const soldOut = (basket: BasketLine[], dishes: string[], options: string[]) => {
  const lines: Record<number, LineTrouble> = {};
  for (const [place, line] of basket.entries()) {
    if (dishes.includes(line.dish_id)) lines[place] = "sold_out";
    else if (line.options?.some(({ option_id: id }) => options.includes(id))) {
      lines[place] = "option_sold_out";
    }
  }
  return lines;
};

const wrongLines = (problem: Refusal) => {
  const places = (problem.errors ?? []).flatMap(
    ({ pointer }) => /^\/basket\/(\d+)/.exec(pointer)?.[1] ?? [],
  );
  const lines: Record<number, LineTrouble> = {};
  for (const place of places) lines[Number(place)] = "wrong";
  return lines;
};

const ofField = (problem: Refusal): Answer => {
  const [first] = problem.errors ?? [];
  const pointer = first?.pointer ?? "";
  if (pointer.startsWith("/basket")) return { about: "lines", lines: wrongLines(problem) };
  if (pointer.startsWith("/address")) {
    return { about: "door", field: pointer.endsWith("note") ? "note" : "lines" };
  }
  if (pointer.startsWith("/payment")) return { about: "means" };
  if (pointer.startsWith("/when")) return { about: "time", slots: [] };
  if (pointer === "/phone") return { about: "contact", field: "phone" };
  if (pointer === "/recipient") return { about: "contact", field: "recipient" };
  if (pointer.startsWith("/coupon")) return { about: "coupon", why: "unknown" };
  if (pointer.startsWith("/tip")) return { about: "tip" };
  if (pointer.startsWith("/note")) return { about: "note" };
  if (pointer.startsWith("/invoice_to")) {
    return { about: "buyer", field: pointer.split("/")[2] ?? "name" };
  }
  return { about: "nothing" };
};

const BY_CODE: Record<string, (problem: Refusal, basket: BasketLine[]) => Answer> = {
  restaurant_closed: ({ next_open: from }) => ({ about: "time", slots: [], from: text(from) }),
  restaurant_paused: ({ until }) => ({ about: "time", slots: [], from: text(until) }),
  slot_full: ({ slots }) => ({ about: "time", slots: texts(slots) }),
  no_courier: ({ why, slots }) => ({
    about: "courier",
    why: why as ShortageCause,
    slots: texts(slots),
  }),
  fulfilment_off: () => ({ about: "fulfilment" }),
  out_of_stock: ({ dishes, options }, basket) => ({
    about: "lines",
    lines: soldOut(basket, texts(dishes), texts(options)),
  }),
  basket_invalid: (problem) => ({ about: "lines", lines: wrongLines(problem) }),
  not_deliverable: () => ({ about: "door" }),
  address_unknown: () => ({ about: "door" }),
  coupon_refused: ({ why }) => ({ about: "coupon", why: text(why) }),
  coupon_unknown: () => ({ about: "coupon", why: "unknown" }),
  below_minimum: ({ minimum }) => ({
    about: "minimum",
    minimum: typeof minimum === "number" ? minimum : undefined,
  }),
  tip_too_high: () => ({ about: "tip" }),
  cash_barred: () => ({ about: "means", cashIsBarred: true }),
  cash_limit: () => ({ about: "means" }),
  method_off: () => ({ about: "means" }),
  payment_method_unknown: () => ({ about: "means" }),
  quote_used: ({ order_id: id }) =>
    typeof id === "string" ? { about: "placed", order_id: id } : { about: "nothing" },
  price_changed: () => ({ about: "price" }),
  quote_expired: () => ({ about: "price" }),
  quote_unknown: () => ({ about: "price" }),
  field_invalid: (problem) => ofField(problem),
};

/** Returns the way to continue after an error, for the basket that was rejected. */
export const answerTo = (problem: Refusal, basket: BasketLine[]): Answer =>
  BY_CODE[problem.code]?.(problem, basket) ?? { about: "nothing" };
