/**
 * Answers of the fake server for the customer app: restaurants, menus, prices, and orders whose
 * state changes.
 */

import { isFull } from "./customer/bills.ts";
import { menuOf } from "./customer/menus.ts";
import { Orders } from "./customer/orders.ts";
import { ownPart } from "./customer/own.ts";
import { eur, inMinutes, restaurantOf, restaurants } from "./customer/restaurants.ts";
import { type Part, refuse } from "./server.ts";

const STEP_MS = 6_000;
const QUARTER_MS = 15 * 60_000;

const found = <T>(value: T | undefined, code: string): T => {
  if (value === undefined) throw refuse(404, code);
  return value;
};

/** Free time slots of 15 minutes on two evenings, from 40 minutes ahead. */
const slots = () => {
  const first = Math.ceil((Date.now() + 40 * 60_000) / QUARTER_MS) * QUARTER_MS;
  const dayOf = (start: number) => ({
    date: new Date(start).toISOString().slice(0, 10),
    slots: Array.from({ length: 10 }, (_, at) => ({
      from: new Date(start + at * QUARTER_MS).toISOString(),
      to: new Date(start + (at + 1) * QUARTER_MS).toISOString(),
    })).filter(({ from }) => !isFull(from)),
  });
  return [dayOf(first), dayOf(first + 24 * 3_600_000)];
};

/** The slots are fixed at the start, so that a chosen one does not vanish during a story. */
const browsePart = (days = slots()): Part => ({
  "GET /v1/restaurants": ({ query }) => {
    const data = restaurants.filter(
      (one) =>
        (!query.cuisine || one.cuisines.includes(query.cuisine)) &&
        (!query.open_now || one.open) &&
        // There is no delivery to positions in the sea.
        Number(query.lat) < 43.7,
    );
    return { data, has_more: false };
  },
  "GET /v1/cuisines": () => {
    const all = restaurants.flatMap((one) => one.cuisines);
    const counted = [...new Set(all)].map((cuisine) => ({
      cuisine,
      restaurants: all.filter((one) => one === cuisine).length,
    }));
    const cuisines = counted.sort((a, b) => b.restaurants - a.restaurants);
    return { cuisines, price_levels: [2, 3, 3, 1] };
  },
  "GET /v1/restaurants/{id}": ({ path }) => found(restaurantOf(path.id), "restaurant_unknown"),
  "GET /v1/restaurants/{id}/menu": ({ path }) => menuOf(path.id),
  "GET /v1/restaurants/{id}/offers": ({ path }) => ({
    data: (restaurantOf(path.id)?.offers ?? []).map((it) => ({
      ...it,
      coupon_id: it.code,
      in_hours: true,
    })),
  }),
  "GET /v1/recommendations": () => ({ data: [] }),
  "GET /v1/restaurants/{id}/recommendations": () => ({ data: [] }),
  "GET /v1/restaurants/{id}/slots": ({ path }) => ({
    restaurant_id: path.id,
    fulfilment: "delivery",
    days,
  }),
  "GET /v1/restaurants/{id}/reviews": () => ({
    rating: 4.7,
    rating_count: 318,
    has_more: false,
    data: [
      {
        rating_id: "rat_1",
        stars: 5,
        rated_at: inMinutes(-3_000),
        text: "El caldo, de diez. Llegó caliente.",
        reply: "¡Gracias! Hasta pronto.",
      },
      {
        rating_id: "rat_2",
        stars: 3,
        rated_at: inMinutes(-9_000),
        text: "<i>Faltaba el huevo</i>",
      },
    ],
  }),
  "GET /v1/autocomplete": ({ query }) => ({
    suggestions: ["ramen", "ramen vegano", "pizza", "pizza margarita", "poke"].filter((one) =>
      one.startsWith((query.q ?? "").toLowerCase()),
    ),
  }),
  "GET /v1/search": ({ query }) => {
    const words = (query.q ?? "").toLowerCase();
    const has = (text: string) => text.toLowerCase().includes(words);
    const [first] = restaurants;
    const dishes = menuOf("res_1").dishes.filter(({ title }) => Object.values(title).some(has));
    return {
      restaurants: restaurants.filter((one) => has(one.name) || one.cuisines.some(has)),
      dishes: dishes.slice(0, 1).flatMap((dish) =>
        first
          ? {
              dish_id: dish.dish_id,
              title: dish.title.es ?? "",
              price: dish.price,
              restaurant: first,
              more: dishes.length - 1,
            }
          : [],
      ),
      left_out: [],
      rung: 1,
      stale: false,
      truncated: false,
    };
  },
});

const orderPart = (orders: Orders): Part => {
  const order = (id: string) => found(orders.all.get(id), "order_unknown");
  return {
    "POST /v1/quotes": ({ body, account }) => {
      if (!account) throw refuse(401, "token_missing");
      return orders.quote(body);
    },
    "POST /v1/order": ({ body, headers }) => {
      const placed = orders.place(body, String(headers["idempotency-key"]));
      const { order_id, number, restaurant_id, placed_at, receipt } = placed;
      const links = { order: "", status: "", stream: "" };
      return {
        order_id,
        number,
        restaurant_id,
        placed_at,
        receipt,
        state: "pending",
        index: 1,
        links,
      };
    },
    "GET /v1/orders": ({ account }) => ({
      data: account ? [...orders.all.values()].reverse() : [],
      has_more: false,
    }),
    "GET /v1/order/{order_id}": ({ path }) => order(path.order_id),
    "GET /v1/order/{order_id}/status": ({ path }) => orders.status(order(path.order_id)),
    "GET /v1/order/{order_id}/stream": ({ path }, stream) => orders.follow(path.order_id, stream),
    "POST /v1/gateway/{name}": () => {
      orders.confirm();
      return undefined;
    },
    "POST /v1/order/{order_id}/payment": ({ path, body }) =>
      orders.pay(order(path.order_id), body.payment),
    "POST /v1/order/{order_id}/cancel": ({ path, query }) => {
      const one = order(path.order_id);
      const isLate = ["preparing", "ready"].includes(one.state);
      const bill = { customer_pays: isLate ? one.receipt.dishes : eur(0) };
      if (query.dry_run) return bill as unknown as { index: number };
      if (one.state === "handed_off") throw refuse(409, "order_moved_on", { state: one.state });
      orders.change(one, {
        what: "order.cancelled",
        state: "cancelled",
        cancel_reason: "customer_changed_mind",
        bill: {
          ...bill,
          callout: eur(0),
          courier_paid: false,
          restaurant_paid: isLate,
          fault: "customer",
        },
      });
      return { index: 2 };
    },
    "POST /v1/order/{order_id}/substitution": ({ path }) => {
      const one = order(path.order_id);
      orders.change(one, { what: "substitution.answered", substitution: undefined });
      return one;
    },
    "POST /v1/order/{order_id}/reorder": ({ path }) => {
      const { restaurant_id, receipt } = order(path.order_id);
      const basket = receipt.lines.map(({ dish_id, quantity }) => ({ dish_id, quantity }));
      return { quote: orders.quote({ restaurant_id, basket }), changes: [] };
    },
  };
};

type Pace = {
  /** Time until an order gets its next state. */
  step_ms?: number;
  /** Number of states after which an order stays as it is. Without it, the order is delivered. */
  steps?: number;
};

/** Creates the answers. */
export const customerPart = ({ step_ms = STEP_MS, steps }: Pace = {}): Part => {
  const orders = new Orders(step_ms, steps);
  orders.remember("ord_past", {});
  return { ...browsePart(), ...orderPart(orders), ...ownPart(orders) };
};
