/**
 * Fake orders whose state changes by itself: accepted, cooked and delivered. Each step takes
 * `step_ms`. Requests with the same key create only one order.
 */

import type {
  Order,
  OrderStatus,
  Payment,
  PaymentShown,
  PlaceOrderRequest,
  Quote,
  QuoteRequest,
  TimelineWhat,
} from "../../../src/core/schema.ts";
import { isOver } from "../../../src/customer/order/order-state.ts";
import { refuse, type Stream } from "../server.ts";
import { CENTRE, placeAt } from "../streets.ts";
import { billOf } from "./bills.ts";
import { eur, inMinutes, restaurantOf } from "./restaurants.ts";

const QUOTE_MINUTES = 5;

type Told = Parameters<Stream["tell"]>[0]["type"];
type Step = Partial<Order> & { what: string };
const LIFE: Step[] = [
  { what: "order.placed", state: "placed" },
  { what: "order.accepted", state: "accepted", delivery_state: "unassigned" },
  { what: "order.preparing", state: "preparing", delivery_state: "assigned" },
  { what: "order.ready", state: "ready", delivery_state: "at_store" },
  { what: "delivery.picked_up", state: "handed_off", delivery_state: "picked_up" },
  { what: "delivery.at_door", delivery_state: "at_door" },
  {
    what: "order.completed",
    state: "completed",
    delivery_state: "delivered",
    payment_state: "captured",
  },
];

/** Address for confirming a payment: Stripe's own library for its cards, or a page of the bank. */
const confirmationOf = (token: string) =>
  token.startsWith("pm_") ? "stripe:pi_1_secret_2" : "https://bank.example/confirm";

export class Orders {
  readonly #stepMs: number;
  readonly #life: Step[];
  readonly #quotes = new Map<string, { quote: Quote; request: QuoteRequest }>();
  readonly #byKey = new Map<string, string>();
  readonly all = new Map<string, Order>();
  readonly #streams = new Map<string, Set<Stream>>();

  constructor(stepMs: number, steps = LIFE.length) {
    this.#stepMs = stepMs;
    this.#life = LIFE.slice(0, steps);
  }

  quote(request: QuoteRequest): Quote {
    const receipt = billOf(request);
    const at = request.when && request.when !== "asap" ? request.when.slot : inMinutes(24);
    const quote: Quote = {
      quote_id: `quo_${this.#quotes.size + 1}`,
      restaurant_id: request.restaurant_id,
      fulfilment: request.fulfilment ?? "delivery",
      when: request.when ?? "asap",
      promised: { from: at, to: new Date(Date.parse(at) + 600_000).toISOString() },
      receipt,
      expires_at: inMinutes(QUOTE_MINUTES),
    };
    this.#quotes.set(quote.quote_id, { quote, request });
    return quote;
  }

  place(body: PlaceOrderRequest, key: string): Order {
    const known = this.all.get(this.#byKey.get(key) ?? "");
    if (known) return known;
    const asked = this.#quotes.get(body.quote_id ?? "");
    if (!asked) throw refuse(404, "quote_unknown");
    const { quote, request } = asked;
    const tip = body.tip ?? 0;
    const total = quote.receipt.total.amount + tip;
    if (total !== body.expected_total)
      throw refuse(409, "price_changed", { receipt: quote.receipt });
    const order_id = `ord_${this.all.size + 1}`;
    const order: Order = {
      order_id,
      number: `K7P${this.all.size + 2}`,
      restaurant_id: quote.restaurant_id,
      restaurant_name: restaurantOf(quote.restaurant_id)?.name ?? "",
      state: "pending",
      payment_state: "authorizing",
      fulfilment: quote.fulfilment,
      when: quote.when,
      promised: quote.promised,
      placed_at: new Date().toISOString(),
      receipt: { ...quote.receipt, tip: eur(tip), total: eur(total) },
      address: request.address,
      note: body.note,
      contactless: body.contactless,
      door_pin: body.pin_at_door ? "4711" : undefined,
      pickup_pin: quote.fulfilment === "pickup" ? "042137" : undefined,
      payments: [],
      refunds: [],
      claim_ids: [],
      timeline: [],
      revision: 1,
    };
    this.all.set(order_id, order);
    this.#byKey.set(key, order_id);
    this.pay(order, body.payment ?? { method: "card", token: "tok_visa" });
    return order;
  }

  /** Answer of the bank, depending on the test card. */
  pay(order: Order, { method, token = "" }: Payment): PaymentShown {
    const states: Record<string, PaymentShown["state"]> = {
      tok_declined: "failed",
      tok_3ds: "action_required",
      pm_: "action_required",
    };
    const [, said] = Object.entries(states).find(([card]) => token?.startsWith(card)) ?? [];
    const state = said ?? (method === "cash" ? "cash_due" : "authorized");
    const payment: PaymentShown = {
      payment_id: `pay_${order.order_id}_${(order.payments?.length ?? 0) + 1}`,
      state,
      amount: order.receipt.total,
      created_at: new Date().toISOString(),
      decline: state === "failed" ? "insufficient_funds" : undefined,
      action_url: state === "action_required" ? confirmationOf(token ?? "") : undefined,
    };
    order.payments?.push(payment);
    order.payment_state = state;
    if (state === "authorized" || state === "cash_due") this.#live(order, 0);
    return payment;
  }

  /** Confirms a payment as the customer would at the bank. */
  confirm() {
    for (const order of this.all.values()) {
      const payment = order.payments?.at(-1);
      if (payment?.state !== "action_required") continue;
      payment.state = "authorized";
      this.change(order, { what: "payment.authorized", payment_state: "authorized" });
      this.#live(order, 0);
    }
  }

  #live(order: Order, at: number) {
    const step = this.#life[at];
    if (!step || isOver(order)) return;
    const timer = setTimeout(() => {
      if (isOver(order)) return;
      this.change(order, step);
      this.#live(order, at + 1);
    }, this.#stepMs);
    // This timer does not keep a program running that only serves pages.
    timer.unref();
  }

  /** Changes an order and sends an event to its streams. */
  change(order: Order, { what, ...change }: Step) {
    Object.assign(order, change);
    if (order.delivery_state === "assigned") {
      order.courier_id = "cou_1";
    }
    order.revision++;
    order.timeline.push({ at: new Date().toISOString(), what: what as TimelineWhat });
    for (const stream of this.#streams.get(order.order_id) ?? []) {
      stream.tell({ type: what as Told, subject: order.order_id });
      stream.position(this.courier(order));
    }
  }

  follow(order_id: string, stream: Stream) {
    const streams = this.#streams.get(order_id) ?? new Set();
    this.#streams.set(order_id, streams.add(stream));
    stream.onClose(() => streams.delete(stream));
    // A node begins with the earlier events. This one sends no state, like release 0.3.
    stream.tell({ type: "order.pending", subject: order_id });
  }

  courier(order: Order): NonNullable<OrderStatus["courier"]> {
    const share = order.delivery_state === "picked_up" ? 0.5 : 0.15;
    const position = placeAt(-500 + share * 700, -250 + share * 420);
    const who = { courier_id: "cou_1", first_name: "Marta", vehicle: "bicycle" } as const;
    return { ...who, position, age_ms: 3_000, stale: false };
  }

  status(order: Order): OrderStatus {
    const { address: _, receipt: __, ...states } = order;
    const isCarried = ["assigned", "at_store", "picked_up", "at_door"].includes(
      order.delivery_state ?? "",
    );
    const courier = isCarried ? this.courier(order) : undefined;
    const eta = isOver(order) ? undefined : { from: inMinutes(9), to: inMinutes(15) };
    const arrival = eta && { ...eta, early: eta.from, likely: inMinutes(12), late: eta.to };
    return { ...states, payment: order.payments?.at(-1), eta, arrival, courier, stale: false };
  }

  /** Creates an order of last week, so that the customer can repeat it. */
  remember(order_id: string, change: Partial<Order>) {
    const request: QuoteRequest = {
      restaurant_id: "res_1",
      basket: [
        { dish_id: "dsh_tonkotsu", quantity: 2, options: [{ option_id: "opt_m" }] },
        { dish_id: "dsh_gyoza", quantity: 1 },
      ],
      address: { lines: "Calle del Faro 12, 2B", point: CENTRE },
    };
    const placed_at = inMinutes(-60 * 24 * 6);
    this.all.set(order_id, {
      order_id,
      number: "B2LQ",
      restaurant_id: "res_1",
      restaurant_name: "Ramen del Puerto",
      state: "completed",
      payment_state: "captured",
      delivery_state: "delivered",
      courier_id: "cou_1",
      fulfilment: "delivery",
      when: "asap",
      promised: { from: placed_at, to: placed_at },
      placed_at,
      receipt: billOf(request),
      address: request.address,
      timeline: [{ at: placed_at, what: "order.completed" }],
      revision: 9,
      ...change,
    });
  }
}
