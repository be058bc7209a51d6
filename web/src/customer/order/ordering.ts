/** Opens an order that was placed, and orders the same again. */

import { signal } from "@preact/signals";
import { CallError } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import type { BasketLine, Order, Reorder } from "../../core/schema.ts";
import { now } from "../../core/time/clock.ts";
import { checkoutOf, forgetBasket, putCheckout, putLines } from "../basket-changes.ts";
import { pages } from "../pages.ts";
import { wishFor } from "../wish.ts";
import { loadOrders } from "./orders.ts";

/** Empties the basket after an order was placed, and opens the page of the order. */
export const openPlaced = (restaurant_id: string, order_id: string) => {
  forgetBasket(restaurant_id);
  wishFor({ at: undefined });
  void loadOrders();
  pages.go(pages.to("order", { id: order_id }), "replace");
};

type Differences = Pick<Reorder, "changes" | "allergen_warnings">;

const changed = signal<(Differences & { restaurant_id: string; at: number }) | undefined>();

const SHOWN_MS = 10 * 60_000;

/** Differences between a repeated order and the earlier one, such as missing dishes. */
export const changesAt = (restaurant_id: string): Differences => {
  const { value } = changed;
  const isFresh = value?.restaurant_id === restaurant_id && now() - value.at < SHOWN_MS;
  return isFresh ? value : { changes: [] };
};

/**
 * Adds the dishes of an earlier order to the basket, except for those that no longer exist, and
 * opens the payment page.
 */
export const orderAgain = async (order: Order): Promise<void> => {
  const { restaurant_id } = order;
  const { changes, allergen_warnings } = await whatChanged(order.order_id);
  const gone = changes.filter(({ what }) => what !== "price").map(({ dish_id }) => dish_id);
  const before = (order.first_receipt ?? order.receipt).lines;
  const lines: BasketLine[] = before
    .filter(({ dish_id }) => !gone.includes(dish_id))
    .map((line) => ({
      dish_id: line.dish_id,
      quantity: line.quantity,
      options: line.options.map(({ option_id, quantity }) => ({ option_id, quantity })),
      note: line.note ?? undefined,
      if_unavailable: line.if_unavailable,
    }));
  putLines(restaurant_id, order.restaurant_name ?? "", lines);
  const allergies = { ...checkoutOf(restaurant_id).allergies };
  for (const one of order.allergies ?? []) allergies[one] = true;
  putCheckout(restaurant_id, { allergies });
  changed.value = { restaurant_id, at: now(), changes, allergen_warnings };
  pages.go(pages.to(lines.length > 0 ? "pay" : "menu", { id: restaurant_id }));
};

/**
 * Returns what has changed since the earlier order. If the server rejects the order completely, the
 * payment page explains why.
 */
const whatChanged = async (order_id: string): Promise<Differences> => {
  try {
    return await call("POST /v1/order/{order_id}/reorder", { path: { order_id } });
  } catch (error) {
    if (!(error instanceof CallError && error.failure.kind === "refused")) throw error;
    const { changes = [], allergen_warnings } = error.failure.problem as Partial<Differences>;
    return { changes, allergen_warnings };
  }
};
