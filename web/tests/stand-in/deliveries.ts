/** Fake deliveries with typical difficulties: late ones, and names with other scripts or markup. */

import type {
  Assigned,
  Earnings,
  Money,
  Offer,
  Order,
  PostingKind,
  ProofNeeded,
  Quality,
  QualityStep,
  Restaurant,
  Stop,
  WaitingPlace,
} from "../../src/core/schema.ts";
import { placeAt } from "./streets.ts";

export const euros = (amount: number): Money => ({ amount, currency: "EUR" });
const MINUTE_MS = 60_000;
/** Timestamp this number of minutes from now. */
export const inMinutes = (minutes: number): string =>
  new Date(Date.now() + minutes * MINUTE_MS).toISOString();

/** First position of the fake courier. */
export const START = placeAt(40, -260);

type Made = {
  id: string;
  kitchen: string;
  street: string;
  door: string;
  note?: string;
  dishes: [quantity: number, title: string, ...options: string[]][];
  total: number;
  proof: ProofNeeded[];
  cash?: boolean;
  at: [kitchen: [number, number], door: [number, number]];
};

const MADE: Made[] = [
  {
    id: "k7p2",
    kitchen: "Ramen del Puerto",
    street: "Calle del Muelle 4",
    door: "Calle del Faro 12, 3.º B",
    note: "Ring twice, the bell is weak. The dog is friendly.",
    dishes: [
      [2, "Tonkotsu ramen", "Extra egg", "Hot"],
      [1, "Gyoza, 6 pieces"],
      [1, "Green tea"],
    ],
    total: 3_150,
    proof: ["pin"],
    at: [
      [-260, -420],
      [120, 420],
    ],
  },
  {
    id: "r9td",
    kitchen: "Bodega del Mar",
    street: "Gran Vía 48",
    door: "Paseo del Puerto 3",
    dishes: [
      [1, "Grilled sardines"],
      [2, "Albariño, 0.75 l"],
    ],
    total: 4_280,
    proof: ["signature", "age_check"],
    cash: true,
    at: [
      [420, -180],
      [-380, 240],
    ],
  },
  {
    id: "b2lq",
    kitchen: "<b>x</b> مطعم الميناء",
    street: "Calle de la Lonja 7",
    door: 'شارع المنارة ١٢ "><img src=x>',
    note: "<script>alert(1)</script> اتركه عند الباب",
    dishes: [[12, "Ein Gericht mit einem sehr langen Namen, das auf keine Zeile passt", "mild"]],
    total: 990,
    proof: ["photo"],
    at: [
      [300, 300],
      [-520, -120],
    ],
  },
];

/** Second order from the restaurant of the first one. */
const SISTER: Made = {
  ...(MADE[0] as Made),
  id: "w4xn",
  door: "Calle de los Olmos 9",
  note: undefined,
  proof: [],
  at: [
    [-260, -420],
    [-330, 180],
  ],
};
export const SISTER_ID = `ord_0004hnq5w1k60vy4q8d3j2${SISTER.id}`;

const madeOf = (order_id: string): Made =>
  [...MADE, SISTER].find(({ id }) => order_id.endsWith(id)) ?? (MADE[0] as Made);

const pickupOf = ({ id, kitchen, street, at: [place] }: Made): Stop => ({
  kind: "pickup",
  point: placeAt(...place),
  label: `${kitchen}, ${street}`,
  restaurant_id: `res_${id === SISTER.id ? MADE[0]?.id : id}`,
});

export const ORDER_IDS = MADE.map(({ id }) => `ord_0004hnq5w1k60vy4q8d3j2${id}`);

export const offerOf = (order_id: string, seconds = 30): Offer => {
  const made = madeOf(order_id);
  return {
    offer_id: `off_${order_id}_${Date.now()}`,
    delivery_id: `dlv_${order_id}`,
    order_id,
    fence: 1,
    expires_at: new Date(Date.now() + seconds * 1_000).toISOString(),
    ready_at: inMinutes(9),
    pickup: pickupOf(made),
    drop: { kind: "drop", point: placeAt(...made.at[1]) },
    number: order_id.slice(-4).toUpperCase(),
    pay: euros(540),
    size: made.dishes.reduce((all, [quantity]) => all + quantity, 0),
    distance_m: 900,
    cash: made.cash ? euros(made.total) : undefined,
    proof: made.proof,
  };
};

/** Name and number that the courier gets after the pick-up. */
export const CONTACT = { recipient: "Ana Quintanilla", phone: "+34611222333" };

export const assignedOf = (order_id: string, state: Assigned["state"] = "assigned"): Assigned => {
  const made = madeOf(order_id);
  const door: Stop = {
    kind: "drop",
    point: placeAt(...made.at[1]),
    label: made.door,
    door_note: made.note,
  };
  const isAhead = state === "assigned" || state === "at_store";
  return {
    delivery_id: `dlv_${order_id}`,
    order_id,
    state,
    fence: 1,
    ready_at: inMinutes(4),
    stops: isAhead ? [pickupOf(made), door] : [{ ...door, ...CONTACT }],
    number: order_id.slice(-4).toUpperCase(),
    pay: euros(540),
    size: made.dishes.reduce((all, [quantity]) => all + quantity, 0),
    distance_m: 912,
    proof: made.proof,
  };
};

/** Returns a suggestion to wait near the restaurant of an order. */
export const waitingPlaceOf = (order_id: string): WaitingPlace => {
  const { id, kitchen: label, at } = madeOf(order_id);
  return { restaurant_id: `res_${id}`, label, point: placeAt(...at[0]), until: inMinutes(10) };
};

/** Returns an order with the data that its courier can see. */
export const orderOf = (order_id: string, state: Order["state"] = "ready"): Order => {
  const { id, kitchen, dishes, total, cash } = madeOf(order_id);
  const none = euros(0);
  return {
    order_id,
    number: order_id.slice(-4).toUpperCase(),
    restaurant_id: `res_${id}`,
    restaurant_name: kitchen,
    state,
    payment_state: cash ? "cash_due" : "authorized",
    fulfilment: "delivery",
    when: "asap",
    placed_at: inMinutes(-20),
    promised: { from: inMinutes(14), to: inMinutes(24) },
    timeline: [],
    revision: 1,
    receipt: {
      lines: dishes.map(([quantity, title, ...options]) => ({
        dish_id: title,
        title,
        quantity,
        unit: none,
        total: none,
        discount: none,
        tax: none,
        tax_class: "food",
        tax_millionths: 0,
        options: options.map((option) => ({
          option_id: option,
          title: option,
          quantity: 1,
          price: none,
        })),
      })),
      dishes: euros(total),
      discount: none,
      delivery_fee: none,
      delivery_discount: none,
      service_fee: none,
      small_order_fee: none,
      bag_fee: none,
      tax_added: none,
      tax_included: none,
      tip: none,
      total: euros(total),
      taxes: [],
      menu_version: 1,
      terms_version: 1,
      revision: 1,
    },
  };
};

/** Returns a restaurant with the data that couriers need. */
export const kitchenOf = (restaurant_id: string): Restaurant => {
  const { kitchen, street, at } = madeOf(restaurant_id);
  const shown = { restaurant_id, name: kitchen, address: street, position: placeAt(...at[0]) };
  return { ...shown, phone: "+34985000111" } as Partial<Restaurant> as Restaurant;
};

/**
 * Returns the earnings for a number of deliveries, with a call-out, a late tip, and an earlier
 * payout.
 */
export const earningsOf = (deliveries: number): Earnings => {
  const row = (
    what: Earnings["data"][number]["what"],
    minutes: number,
    parts: [kind: PostingKind, amount: number][],
  ) => ({
    at: inMinutes(-minutes),
    what,
    order_id: what === "paid_out" ? undefined : (ORDER_IDS[minutes % ORDER_IDS.length] ?? null),
    amount: euros(parts.reduce((sum, [, amount]) => sum + amount, 0)),
    parts: parts.map(([kind, amount]) => ({ kind, amount: euros(amount) })),
  });
  const rides = Array.from({ length: deliveries }, (_, at) =>
    row("order_ended", 25 * (deliveries - at), [
      ["delivery_base", 300],
      ["distance", 80 + 35 * (at % 4)],
      ...(at % 3 === 0 ? [["tip", 150] as [PostingKind, number]] : []),
    ]),
  );
  const others = [
    row("paid_out", 900, [["payout", -21_430]]),
    ...rides,
    row("order_ended", 12, [["call_out", 200]]),
    row("tip_captured", 4, [["tip", 100]]),
  ];
  const data = deliveries > 0 ? others : [];
  return { data, totals: [], balance: euros(4_820), cash: euros(4_280), has_more: false };
};

export const qualityOf = (score: number, action?: QualityStep): Quality => ({
  kind: "courier",
  subject: "cou_1",
  score,
  orders: 120,
  window_days: 84,
  parts: [
    { part: "late", count: 4, permille: 33, lost: 50, at_most: 300 },
    { part: "given_back", count: 1, permille: 8, lost: 35, at_most: 300 },
    { part: "stars", count: 60, permille: 0, lost: 0, at_most: 200 },
  ],
  measure: action
    ? { action, since: inMinutes(-600), until: inMinutes(3_000), by_score: true }
    : null,
});
