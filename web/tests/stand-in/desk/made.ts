/**
 * Restaurants, couriers and orders of the fake city on one evening. They are the same at each
 * start.
 */

import type { Courier, Order, Receipt, RestaurantSummary } from "../../../src/core/schema.ts";
import { placeAt } from "../streets.ts";

/** Pseudorandom value from 0 to 1. The same numbers always give the same value. */
export const chance = (a: number, b = 0): number =>
  Math.abs(Math.sin(a * 127.1 + b * 311.7 + 7) * 43_758.5453) % 1;
const pick = <T>(from: readonly T[], a: number, b = 0): T =>
  from[Math.floor(chance(a, b) * from.length)] as T;

const LETTERS = "0123456789abcdefghjkmnpqrstvwxyz";
/** Creates an id in the format of the API. */
export const idOf = (kind: string, number: number): string => {
  const end = Array.from(
    { length: 6 },
    (_, at) => LETTERS[Math.floor(chance(number, at + 1) * 32)],
  );
  return `${kind}_0004hnq5w1k60vy4q8d3${end.join("")}`;
};
export const money = (amount: number) => ({ amount, currency: "EUR" });
export const minutesAgo = (minutes: number): string =>
  new Date(Date.now() - minutes * 60_000).toISOString();

const NAMES = [
  "Ramen del Puerto",
  "Horno de la Lonja",
  "Casa Marisol",
  "Taquería La Güera",
  "Verde que te quiero",
  "Bar <b>El Faro</b>",
  "寿司 まつもと",
  "مطعم الشام",
  '"><img src=x>',
  "La cocina de la abuela Encarnación y sus siete hijas",
  "Pizzería Vesubio",
  "Curry & Co.",
];
const STREETS = [
  "Calle Mayor",
  "Calle del Faro",
  "Calle de la Lonja",
  "Gran Vía",
  "Paseo del Puerto",
];

export const restaurants: RestaurantSummary[] = Array.from({ length: 140 }, (_, at) => {
  const name =
    NAMES[at] ?? `${pick(["Bar", "Casa", "Mesón", "Café"], at)} ${pick(NAMES, at, 2)} ${at}`;
  const open = at !== 4 && chance(at, 3) > 0.2;
  return {
    restaurant_id: idOf("res", at),
    name,
    position: placeAt(chance(at, 4) * 2_800 - 1_400, chance(at, 5) * 2_600 - 1_000),
    address: `${pick(STREETS, at, 6)} ${1 + Math.floor(chance(at, 7) * 90)}`,
    cuisines: ["spanish"],
    open,
    next_open: open || at % 17 === 4 ? undefined : minutesAgo(-600),
    delivery_fee: money(250),
    minimum: money(800),
    preparation_minutes: 20,
    rating: chance(at, 8) > 0.1 ? 3 + chance(at, 9) * 2 : undefined,
    rating_count: Math.floor(chance(at, 10) * 900),
    sample: false,
  };
});

export const couriers: Courier[] = Array.from({ length: 64 }, (_, at) => {
  const online = chance(at, 1) > 0.3;
  const isBusy = online && chance(at, 2) > 0.35;
  return {
    courier_id: idOf("cou", at),
    account_id: idOf("acc", 5_000 + at),
    vehicle: pick(["bicycle", "scooter", "bicycle", "foot", "car"] as const, at, 3),
    name: `${pick(["Marta", "Iker", "Samir", "Noa"], at, 7)} ${pick(["Ruiz", "Vega", "Sanz"], at, 8)}`,
    verified: at > 0,
    awaits_approval: at <= 1,
    approved: at > 1,
    online: online && at > 1,
    carrying: isBusy ? [idOf("dlv", at)] : [],
    position: placeAt(chance(at, 4) * 2_400 - 1_200, chance(at, 5) * 2_200 - 900),
    age_ms: Math.floor(chance(at, 6) * 20_000),
  };
});

const DISHES = ["Tonkotsu ramen", "Gyoza, 6 pieces", "Ensaladilla", "Pizza Margherita", "Té verde"];

const receiptOf = (number: number): Receipt => {
  const lines = Array.from({ length: 1 + Math.floor(chance(number, 1) * 3) }, (_, at) => {
    const quantity = 1 + Math.floor(chance(number, at + 20) * 2);
    const unit = 450 + Math.floor(chance(number, at + 30) * 12) * 100;
    return {
      dish_id: idOf("dsh", at),
      title: pick(DISHES, number, at + 40),
      quantity,
      unit: money(unit),
      total: money(unit * quantity),
      discount: money(0),
      tax: money(Math.round((unit * quantity) / 11)),
      tax_class: "food",
      tax_millionths: 100_000,
      options:
        at === 0 ? [{ option_id: "opt_1", title: "Extra egg", price: money(0), quantity: 1 }] : [],
    };
  });
  const dishes = lines.reduce((sum, line) => sum + line.total.amount, 0);
  const total = dishes + 250 + 99;
  return {
    lines,
    dishes: money(dishes),
    discount: money(0),
    delivery_fee: money(250),
    delivery_discount: money(0),
    service_fee: money(99),
    small_order_fee: money(0),
    bag_fee: money(0),
    tip: money(0),
    tax_added: money(0),
    tax_included: money(Math.round(total / 11)),
    taxes: [],
    total: money(total),
    menu_version: 4,
    revision: 1,
    terms_version: 7,
  } as Receipt;
};

const STATES = [
  "placed",
  "accepted",
  "preparing",
  "preparing",
  "ready",
  "handed_off",
  "handed_off",
] as const;
const STEPS = [
  "pending",
  "placed",
  "accepted",
  "preparing",
  "ready",
  "handed_off",
  "completed",
] as const;
const RIDING: Record<string, Order["delivery_state"]> = {
  accepted: "unassigned",
  preparing: "assigned",
  ready: "at_store",
  handed_off: "picked_up",
  completed: "delivered",
  cancelled: "cancelled",
};

/** Number of the newest orders that have not ended. */
const OPEN = 70;

export const orderOf = (at: number): Order => {
  const isOpen = at < OPEN;
  const state: Order["state"] = isOpen
    ? pick(STATES, at, 50)
    : pick(["completed", "completed", "completed", "completed", "cancelled"] as const, at, 51);
  const placed = isOpen ? 3 + at * 0.6 : 45 + at * 1.3;
  const steps = STEPS.slice(0, STEPS.indexOf(state as "placed") + 1);
  const place = restaurants[Math.floor(chance(at, 52) * restaurants.length)] as RestaurantSummary;
  const id = idOf("ord", at);
  const receipt = receiptOf(at);
  const isPaid = state === "completed";
  return {
    order_id: id,
    number: id.slice(-4).toUpperCase(),
    account_id: idOf("acc", at % 40),
    restaurant_id: place.restaurant_id,
    restaurant_name: place.name,
    state,
    payment_state: isPaid ? "captured" : state === "cancelled" ? "voided" : "authorized",
    delivery_state: RIDING[state],
    delivery_id: idOf("dlv", at),
    courier_id: ["preparing", "ready", "handed_off", "completed"].includes(state)
      ? idOf("cou", 2 + (at % 60))
      : undefined,
    fulfilment: "delivery",
    when: "asap",
    promised: { from: minutesAgo(placed - 30), to: minutesAgo(placed - 40) },
    placed_at: minutesAgo(placed),
    receipt,
    bill: isPaid
      ? {
          customer_pays: receipt.total,
          restaurant_paid: true,
          courier_paid: true,
          callout: money(0),
        }
      : undefined,
    address: {
      lines: `${pick(STREETS, at, 53)} ${1 + (at % 80)}, 2.º B`,
      point: placeAt(chance(at, 54) * 1_600 - 800, chance(at, 55) * 1_600 - 700),
      door_note: at % 3 === 0 ? "Ring twice <i>please</i>" : undefined,
    },
    note: at % 4 === 0 ? "No onions, please" : undefined,
    cancel_reason: state === "cancelled" ? "too_slow" : undefined,
    fault: state === "cancelled" ? "restaurant" : undefined,
    payments: [
      {
        payment_id: idOf("pay", at),
        amount: receipt.total,
        state: isPaid ? "captured" : "authorized",
        created_at: minutesAgo(placed),
      },
    ],
    refunds: [],
    claim_ids: [],
    timeline: steps.map((step, number) => ({
      at: minutesAgo(placed - number * 4),
      what: `order.${step}`,
    })),
    revision: 4,
  };
};

/** Orders with a problem, by their number. They are in the state that the problem requires. */
const STUCK: Record<number, Partial<Order>> = {
  60: { state: "handed_off", delivery_state: "failed", courier_id: idOf("cou", 5) },
  58: { state: "handed_off", delivery_state: "at_door", courier_id: idOf("cou", 6) },
  40: { state: "ready", delivery_state: "unassigned", courier_id: undefined },
  36: { state: "ready", delivery_state: "offering", courier_id: undefined },
  9: { state: "placed", delivery_state: undefined, courier_id: undefined },
};

/** Orders of a whole week, so that tables have a realistic length. */
export const orders: Order[] = Array.from({ length: 1_200 }, (_, at) => ({
  ...orderOf(at),
  ...STUCK[at],
  claim_ids: at >= 90 && at < 104 ? [idOf("clm", at - 90)] : [],
}));
