/** Answers of the fake server for the app for operators: a city on a busy evening. */

import type { Event, Order } from "../../src/core/schema.ts";
import { cityTerms, page } from "./desk/city.ts";
import { languagesPart } from "./desk/languages.ts";
import { chance, couriers, idOf, minutesAgo, money, orders, restaurants } from "./desk/made.ts";
import { openingPart } from "./desk/opening.ts";
import { plans, reasonsOf } from "./desk/plans.ts";
import {
  bans,
  cases,
  claims,
  notices,
  overview,
  qualities,
  qualityOf,
  roles,
} from "./desk/queues.ts";
import { couriersFor } from "./desk/rescue.ts";
import { moderatedReviews } from "./kitchen/reviews.ts";
import { rotaPart } from "./rota.ts";
import { type Part, refuse, type Stream } from "./server.ts";
import { STANDING } from "./standing.ts";

const PEOPLE = [
  "Ana Prieto",
  "Anna Müller",
  "Иван Петров",
  "Ana María de los Ángeles Fernández-Cuesta",
];

export const deskPart = (): Part => {
  const all = new Map(orders.map((order) => [order.order_id, order]));
  const banned = [...bans];
  const streams = new Set<Stream>();
  const tell = (type: string, data: object) => {
    for (const stream of streams) stream.tell({ type: type as Event["type"], data });
  };
  const orderOf = (id: string): Order => {
    const order = all.get(id);
    if (!order) throw refuse(404, "order_unknown");
    return order;
  };
  const change = (order: Order, members: Partial<Order>, what: string) => {
    const step = { at: minutesAgo(0), what } as Order["timeline"][number];
    const timeline = [...order.timeline, step];
    all.set(order.order_id, { ...order, ...members, timeline, revision: order.revision + 1 });
    tell(what, { order_id: order.order_id });
    return { index: 90_001 };
  };
  const ofDelivery = (id: string) =>
    [...all.values()].find(({ delivery_id }) => delivery_id === id) ?? orderOf("");

  return {
    ...cityTerms((version) => tell("city.terms_changed", { version })),
    ...openingPart(),
    ...rotaPart(),
    ...languagesPart(),
    "POST /v1/admin/people/{account_id}/contact": ({ path }) => ({
      data: [{ ...path, name: PEOPLE[0], login: "ana@example.org", verified: true }],
    }),
    "POST /v1/admin/order/{id}/contact": () => ({
      data: [{ name: PEOPLE[0], phone: "+34611222333", verified: false }],
    }),
    "GET /v1/admin/overview": overview,
    "GET /v1/admin/couriers": () => ({ data: couriers, has_more: false }),
    "GET /v1/admin/plans": plans,
    "GET /v1/admin/delivery/{id}/why": ({ path }) => reasonsOf(ofDelivery(path.id)),
    "GET /v1/admin/restaurants": ({ query }) => page(restaurants, query),
    "GET /v1/events/stream": (_, stream) => {
      streams.add(stream);
      stream.onClose(() => streams.delete(stream));
    },
    "GET /v1/order/{order_id}/stream": ({ path }, stream) => {
      const { courier_id } = orderOf(path.order_id);
      const courier = couriers.find((one) => one.courier_id === courier_id);
      if (courier) stream.position({ ...courier, age_ms: 2_000, stale: false });
    },
    "GET /v1/order/{order_id}": ({ path }) => orderOf(path.order_id),
    "GET /v1/order/{order_id}/claims": ({ path }) =>
      claims.filter(({ order_id }) => order_id === path.order_id),
    "GET /v1/admin/orders": ({ query }) => {
      const { state, number, account_id, restaurant_id, unanswered } = query;
      const found = [...all.values()].filter(
        (order) =>
          (!state || state.split(",").includes(order.state)) &&
          (!number || order.number === number) &&
          (!account_id || order.account_id === account_id) &&
          (!restaurant_id || order.restaurant_id === restaurant_id) &&
          (!unanswered || order.state === "placed"),
      );
      return page(found, query);
    },
    "POST /v1/admin/order/{id}/refund": ({ path, body }) => {
      const order = orderOf(path.id);
      const amount = money(body.amount ?? 450);
      const refund = {
        refund_id: idOf("ref", order.revision),
        amount,
        state: "pending" as const,
        fault: body.fault,
        made_at: minutesAgo(0),
      };
      change(order, { refunds: [...(order.refunds ?? []), refund] }, "order.refunded");
      return refund;
    },
    "POST /v1/admin/order/{id}/cancel": ({ path, body, query }) => {
      const order = orderOf(path.id);
      const { reason, fault = "platform" } = body;
      const bill = {
        customer_pays: money(0),
        restaurant_paid: order.state === "preparing",
        courier_paid: false,
        callout: money(300),
        fault,
      };
      if (query.dry_run === "true") return bill as unknown as { index: number };
      const end = { state: "cancelled", cancel_reason: reason, fault, bill } as Partial<Order>;
      return change(order, end, "order.cancelled");
    },
    "POST /v1/admin/delivery/{id}/offer": ({ path, body }) => {
      const order = ofDelivery(path.id);
      return change(order, { delivery_state: "assigned", ...body }, "delivery.assigned");
    },
    "GET /v1/admin/delivery/{id}/couriers": ({ path }) =>
      couriersFor(ofDelivery(path.id).delivery_state ?? "waiting"),
    "POST /v1/admin/delivery/{id}/hand-over": ({ path }) =>
      change(ofDelivery(path.id), { delivery_state: "unassigned" }, "delivery.hand_over"),
    "POST /v1/admin/delivery/{id}/remake": ({ path }) =>
      change(
        ofDelivery(path.id),
        { state: "accepted", delivery_state: "unassigned" },
        "order.remake",
      ),
    "POST /v1/admin/delivery/{id}/unassign": ({ path }) =>
      change(
        ofDelivery(path.id),
        { delivery_state: "unassigned", courier_id: undefined },
        "delivery.unassigned",
      ),
    "POST /v1/admin/delivery/{id}/direct": ({ path, body }) =>
      change(ofDelivery(path.id), {}, `delivery.${body.to}`),
    "PATCH /v1/restaurant/{id}/order/{order_id}/status": ({ path, body }) => {
      const state = body.status as Order["state"];
      change(orderOf(path.order_id), { state }, `order.${body.status}`);
      return orderOf(path.order_id);
    },
    "GET /v1/admin/payments/{id}": ({ path }) => {
      const order = orders.find(({ payments }) => payments?.[0]?.payment_id === path.id);
      const amount = order?.receipt.total ?? money(0);
      const ours = {
        payment_id: path.id,
        order_id: order?.order_id ?? "",
        customer_id: order?.account_id ?? "",
        state: "captured" as const,
        amount,
        to_capture: amount,
        refunded: money(0),
        refunding: money(0),
        gateway_ref: "ch_17",
        waiting_facts: 0,
        created_at: minutesAgo(40),
      };
      return { ours, refunds: [], theirs: [] };
    },
    "GET /v1/admin/payments/unsettled": () => ({ data: [], has_more: false }),
    "GET /v1/admin/claims": ({ query }) =>
      page(
        claims.filter(({ state }) => query.state?.split(",").includes(state)),
        query,
      ),
    "GET /v1/admin/fraud/cases": ({ query }) =>
      page(
        cases.filter(({ state }) => state === query.state),
        query,
      ),
    "GET /v1/admin/notices": ({ query }) =>
      page(
        notices.filter(({ state }) => state === query.state),
        query,
      ),
    "GET /v1/admin/reviews": ({ query }) => page(moderatedReviews(), query),
    "POST /v1/admin/notices/{id}/retry": () => ({ index: 90_001 }),
    "GET /v1/admin/accounts": ({ query }) => {
      const q = (query.q ?? "").toLowerCase();
      const people = PEOPLE.map((name, at) => ({
        account_id: idOf("acc", at),
        name,
        created_at: minutesAgo(90_000 + at * 9_000),
      }));
      const found = people.filter(
        ({ account_id: id, name }) => id === q || name.toLowerCase().includes(q),
      );
      const other = { account_id: q, name: "Marta Ruiz", created_at: minutesAgo(70_000) };
      return { accounts: found.length === 0 && q.startsWith("acc_") ? [other] : found };
    },
    "GET /v1/admin/accounts/{id}/tab": ({ path }) => ({
      account_id: path.id,
      debt: money(chance(path.id.length, 2) > 2 ? 0 : 1_320),
      charged_orders: 14,
    }),
    "GET /v1/admin/bans": ({ query }) =>
      page(
        banned.filter(({ kind }) => kind === query.kind),
        query,
      ),
    "POST /v1/admin/bans": ({ body }) => {
      const subject = body.account_id ?? body.restaurant_id ?? body.courier_id ?? "";
      banned.unshift({
        kind: "account",
        subject,
        reason: body.reason,
        banned_at: minutesAgo(0),
        cancel_open: false,
      });
      tell("account.banned", { account_id: subject });
      return { index: 90_001 };
    },
    "GET /v1/admin/roles": () => ({ data: roles }),
    "GET /v1/admin/quality": ({ query }) =>
      page(qualities(query.kind === "courier" ? "courier" : "restaurant"), query),
    "GET /v1/admin/quality/{id}": ({ path }) =>
      qualityOf(path.id, path.id.startsWith("cou") ? "courier" : "restaurant"),
    "GET /v1/restaurants/{id}": ({ path }) => {
      const found = restaurants.find(({ restaurant_id: id }) => id === path.id);
      if (!found) throw refuse(404, "restaurant_unknown");
      const state = { open: found.open, reason: found.open ? undefined : ("closed" as const) };
      return {
        ...found,
        approved: restaurants.indexOf(found) !== 4,
        hours: {},
        delivery: state,
        pickup: state,
        delivery_radius_m: 4_000,
        auto_accept: false,
        menu_version: 4,
        dish_count: 42,
      };
    },
    "GET /v1/restaurant/{id}/standing-deliveries": () => ({ data: [STANDING], has_more: false }),
    "GET /v1/restaurant/{id}/shop": () => ({
      delivered_by: "city",
      ride_minutes: 20,
      hidden: false,
      sms: true,
      credit_left: { amount: 5_000, currency: "EUR" },
    }),
    "GET /v1/restaurant/{id}/staff": () => ({
      data: [{ account_id: idOf("acc", 3), name: "Lola", role: "owner" }],
    }),
  };
};
