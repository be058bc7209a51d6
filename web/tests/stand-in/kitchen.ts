/**
 * Fake restaurant whose orders change as in a real city, with events for every tablet. The user
 * `kitchen@..` works there. `FD_ORDERS=odd` starts with unusual orders, such as very long names.
 */

import type { Order, RejectReason } from "../../src/core/schema.ts";
import { type OrderBook, orderBook } from "./kitchen/book.ts";
import { couponPart } from "./kitchen/coupon-part.ts";
import { madeRestaurant } from "./kitchen/house.ts";
import { type Known, managePart } from "./kitchen/manage.ts";
import { madeMenu, madeStock } from "./kitchen/menu.ts";
import { fridayOrders, oddOrders } from "./kitchen/orders.ts";
import { type Part, refuse } from "./server.ts";

const MINUTE_MS = 60_000;
const PIN = "042137";
/** States from which each change by the restaurant is possible. */
const STEPS: Record<string, string[]> = {
  accepted: ["placed"],
  rejected: ["placed"],
  preparing: ["accepted"],
  ready: ["accepted", "preparing"],
  cancelled: ["accepted", "preparing", "ready"],
  handed_over: ["ready"],
  no_show: ["ready"],
};

const orderPart = (book: OrderBook): Part => ({
  "GET /v1/restaurant/{id}/orders": ({ query }) => {
    const states = query.state?.split(",");
    const data = [...book.orders.values()].filter(({ state }) => states?.includes(state) ?? true);
    return { data, has_more: false };
  },
  "GET /v1/restaurant/{id}/cancellations": () => ({
    data: [...book.unconfirmed].map(book.find),
    has_more: false,
  }),
  "GET /v1/order/{order_id}": ({ path }) => book.find(path.order_id),
  "GET /v1/restaurant/{id}/stream": (_, stream) => {
    book.streams.add(stream);
    stream.onClose(() => book.streams.delete(stream));
  },
  "POST /v1/restaurant/{id}/order/{order_id}/seen": ({ path }) => {
    const order = book.find(path.order_id);
    if (book.unconfirmed.delete(order.order_id) || !order.seen_at) {
      book.change(order, "order.seen", { seen_at: new Date().toISOString() });
    }
    return { index: 1 };
  },
  "PATCH /v1/restaurant/{id}/order/{order_id}/status": ({ path, body }) => {
    const order = book.find(path.order_id);
    const { status, reason, pin } = body;
    if (order.state === status) return order;
    if (!STEPS[status]?.includes(order.state)) throw refuse(409, "order_moved_on");
    if (status === "handed_over" && pin !== PIN) throw refuse(409, "pin_wrong", { tries_left: 4 });
    const minutes = body.ready_in_minutes ?? 15;
    const state = status === "handed_over" ? "completed" : status;
    return book.change(order, `order.${state}`, {
      state,
      ...(status === "accepted" && order.when === "asap"
        ? { ready_at: new Date(Date.now() + minutes * MINUTE_MS).toISOString() }
        : {}),
      ...(status === "rejected" ? { reject_reason: reason as RejectReason } : {}),
    });
  },
  "POST /v1/restaurant/{id}/order/{order_id}/delay": ({ path, body }) => {
    book.change(book.find(path.order_id), "order.delayed", { ready_at: body.ready_at });
    return { index: 1 };
  },
  "POST /v1/restaurant/{id}/order/{order_id}/substitution": ({ path, body }) => {
    const answer_by = new Date(Date.now() + 5 * MINUTE_MS).toISOString();
    return book.change(book.find(path.order_id), "substitution.proposed", {
      substitution: {
        line: body.line,
        new_allergens: [],
        proposed_at: new Date().toISOString(),
        answer_by,
        revision: 0,
      },
    });
  },
});

const housePart = ({ house, menu, tell }: Known): Part => {
  let stock = madeStock(menu);
  return {
    "GET /v1/restaurants/{id}": () => house,
    "PUT /v1/restaurant/{id}/availability": ({ body }) => {
      const end = body.until ?? new Date(Date.now() + 180 * MINUTE_MS).toISOString();
      house.paused_until = body.mode === "paused" ? end : null;
      house.busy_minutes = body.extra_minutes ?? null;
      house.busy_until = body.mode === "busy" ? end : null;
      tell("restaurant.availability_changed", { mode: body.mode });
      return { index: 1 };
    },
    "GET /v1/restaurant/{id}/stock": () => ({ lines: stock }),
    "PATCH /v1/restaurant/{id}/stock": ({ body }) => {
      const morning = new Date(Date.now() + 540 * MINUTE_MS).toISOString();
      for (const { dish_id, option_id, state, quantity, until } of body.lines) {
        stock = stock.map((line) => {
          const isIt = dish_id ? line.dish_id === dish_id : line.option_id === option_id;
          return isIt ? { ...line, state, left: quantity, until: until && morning } : line;
        });
      }
      tell("stock.changed");
      return { results: body.lines.map(() => ({ status: 200 })) };
    },
    "GET /v1/restaurants/{id}/menu": () => menu,
    "GET /v1/restaurant/{id}/alert-phone": () => ({ phone_ends: "42" }),
  };
};

/** Creates the fake restaurant. A test can send orders to it. */
export const madeKitchen = (begin: Order[] = []) => {
  const book = orderBook(begin);
  const known = { house: madeRestaurant(), menu: madeMenu(), tell: book.tell };
  const part: Part = {
    ...orderPart(book),
    ...housePart(known),
    ...managePart(known),
    ...couponPart(),
  };
  return { ...book, part };
};

export const kitchenPart = (): Part =>
  madeKitchen(process.env.FD_ORDERS === "odd" ? oddOrders() : fridayOrders()).part;
