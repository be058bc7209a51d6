/**
 * News about the courier's work, such as a cancelled order. They are stored on the phone, the
 * newest first.
 */

import { type Content, contentOf } from "../../core/api/store.ts";
import type { Amount } from "../../core/format.ts";
import type { Event } from "../../core/schema.ts";
import { now } from "../../core/time/clock.ts";
import { assignments } from "../work/assignments.ts";
import { numberOf } from "../work/steps.ts";
import type { Unasked } from "../work/unasked.ts";

/** Types of events that are news, each with the name of its text. */
const KINDS = {
  "courier.approved": "approved",
  "courier.banned": "banned",
  "courier.unbanned": "unbanned",
  "courier.measured": "measured",
  "delivery.cash_raised": "cash",
  "delivery.disposed": "disposed",
  "delivery.hand_over_began": "hand_over",
  "delivery.hand_over_ended": "handed_over",
  "delivery.lost": "lost",
  "delivery.resumed": "resumed",
  "delivery.unassigned": "unassigned",
  "offer.withdrawn": "withdrawn",
  "order.courier_tipped": "tipped",
  "order.changed": "changed",
  "order.corrected": "changed",
  "order.message_sent": "answer",
  "order.ready_undone": "delayed",
  "order.delayed": "delayed",
  "order.ready": "ready",
  "order.remake_ordered": "not_needed",
  "payout.made_to_courier": "paid_out",
} as const;

export type NewsKind = (typeof KINDS)[keyof typeof KINDS] | Unasked["kind"];
export type Item = {
  id: string;
  kind: NewsKind;
  at: string;
  /** Short number of the order that the news is about. */
  number?: string;
  /** Short number of the order that was exchanged, or that is picked up with this one. */
  other?: string;
  order_id?: string;
  amount?: Amount;
  /** Time at which the food will be ready, or until which a state lasts. */
  until?: number;
};
export type News = {
  /** Id of the last event. The stream continues after it when the app is opened again. */
  last?: string;
  items: Item[];
  /** Id of the newest item that the courier has read. */
  read?: string;
};

/** Time after which news of a hand-over or a new meal is only in the list of messages. */
export const FATE_SHOWN_MS = 2 * 3_600_000;

const MOST = 60;
/**
 * Maximum pause after which the stream continues. After a longer one the server would have to
 * search too many events.
 */
const GO_ON_MS = 24 * 3_600_000;

export const news = (): Content<News> => contentOf<News>("news");
const known = (): News => news().value ?? { items: [] };

/** Id of the event after which the stream continues. `undefined` after a long pause. */
export const lastHeard = (): string | undefined => {
  const { at } = news();
  return at !== undefined && now() - at < GO_ON_MS ? known().last : undefined;
};

/** Stores an event if it is news for the courier. Returns the stored item. */
export const hear = (event: Event, currency: string): Item | undefined => {
  const item = itemOf(event, currency);
  const before = known();
  const isNew = item && !before.items.some(({ id }) => id === item.id);
  const items = isNew ? [item, ...before.items].slice(0, MOST) : before.items;
  news().set({ ...before, last: event.id, items });
  return isNew ? item : undefined;
};

/** Stores the news among earlier events. The place of the stream does not change. */
export const noteMissed = (events: Event[], currency: string) => {
  const before = known();
  const unknown = events.filter(({ id }) => !before.items.some((item) => item.id === id));
  const missed = unknown.flatMap((event) => itemOf(event, currency) ?? []).reverse();
  if (missed.length === 0) return;
  const items = [...before.items, ...missed].sort((a, b) => Date.parse(b.at) - Date.parse(a.at));
  news().set({ ...before, items: items.slice(0, MOST) }, news().at);
};

/** Stores that a delivery was added or exchanged without an offer. Returns the stored item. */
export const noteUnasked = ({ kind, delivery, other }: Unasked): Item => {
  const { order_id, fence, number } = delivery;
  const at = new Date(now()).toISOString();
  const item = { id: `${order_id} ${fence}`, kind, at, number, other: other.number, order_id };
  const before = known();
  const others = before.items.filter(({ id }) => id !== item.id);
  news().set({ ...before, items: [item, ...others].slice(0, MOST) }, news().at);
  return item;
};

/**
 * Converts an event to a news item. `undefined` for events that the courier caused or sees anyway.
 */
export const itemOf = (event: Event, currency: string): Item | undefined => {
  const kind = KINDS[event.type as keyof typeof KINDS] as NewsKind | undefined;
  if (!kind) return undefined;
  const data = event.data as { order_id?: string; amount?: number } & Record<string, unknown>;
  const { order_id, amount } = data;
  // The page of a running delivery shows its messages itself.
  const isRunning = assignments().value?.deliveries.some((it) => it.order_id === order_id);
  if (kind === "answer" && (data.recipient !== "courier" || isRunning)) return undefined;
  const until = data.ready_at ?? data.until;
  return {
    id: event.id,
    kind: data.collected === false ? "not_needed" : kind,
    at: event.at,
    order_id,
    number: order_id && numberOf(order_id),
    amount: amount === undefined ? undefined : { amount, currency },
    until: typeof until === "number" ? until : undefined,
  };
};

/** Number of items that the courier has not read. */
export const unread = (): number => {
  const { items, read } = known();
  const at = items.findIndex(({ id }) => id === read);
  return at < 0 ? items.length : at;
};

export const markRead = () => {
  const before = known();
  const [newest] = before.items;
  if (newest && newest.id !== before.read) news().set({ ...before, read: newest.id });
};
