/**
 * Rules of the order page as pure functions, without user interface and network. Each has a test.
 */

import { contentsOf } from "../../core/food/contents.ts";
import type { Order } from "../../core/schema.ts";

/** Minutes that can be chosen when an order is accepted. */
export const READY_IN = [10, 15, 20, 30] as const;
/**
 * Scheduled orders that are due later than this are shown separately, so that nobody prepares them
 * too early.
 */
const LATER_MS = 60 * 60_000;
const MINUTE_MS = 60_000;

/** Orders by column, the most urgent first. */
export type Places = {
  /** New orders that must be accepted or rejected. */
  fresh: Order[];
  cooking: Order[];
  /** Accepted orders for a later time or day. */
  later: Order[];
  ready: Order[];
  /** Orders that could not be delivered. The courier brings the food back. */
  returning: Order[];
};

const lastStep = (order: Order, what: string): number =>
  order.timeline.findLastIndex((step) => step.what === what);

/**
 * Whether the tablet rings, because somebody must see the order. This includes orders that were
 * accepted automatically. A scheduled order rings again when its time has come.
 */
export const rings = (order: Order): boolean => {
  if (order.seen_at) return false;
  if (order.state === "placed" || hasUnseenChange(order)) return true;
  if (order.state !== "accepted") return false;
  const [placed, accepted] = [lastStep(order, "order.placed"), lastStep(order, "order.accepted")];
  const isByItself = order.timeline[placed]?.at === order.timeline[accepted]?.at;
  return isByItself || lastStep(order, "order.kitchen_due") > accepted;
};

/** Whether an order in the making has a new note, time or wish that nobody has looked at. */
export const hasUnseenChange = (order: Order): boolean =>
  !order.seen_at &&
  ["accepted", "preparing"].includes(order.state) &&
  lastStep(order, "order.ticket_changed") > lastStep(order, "order.accepted");

const isLater = (order: Order, now: number): boolean =>
  order.when !== "asap" &&
  !hasUnseenChange(order) &&
  order.addition?.state !== "asked" &&
  order.state === "accepted" &&
  lastStep(order, "order.kitchen_due") < 0 &&
  timeOf(order.ready_at) - now > LATER_MS;

const timeOf = (at: string | null | undefined): number => (at ? Date.parse(at) : 0);
const by =
  (at: (order: Order) => string | null | undefined) =>
  (one: Order, other: Order): number =>
    timeOf(at(one)) - timeOf(at(other)) || one.order_id.localeCompare(other.order_id);

/** Sorts the orders into the columns of the page. */
export const placesOf = (orders: Order[], now: number): Places => {
  const inState = (...states: string[]) => orders.filter(({ state }) => states.includes(state));
  const accepted = inState("accepted", "preparing").sort(by((order) => order.ready_at));
  const comesBack = ({ delivery_state: state }: Order) =>
    state === "failed" || state === "returning";
  return {
    fresh: inState("placed").sort(by((order) => order.accept_by)),
    cooking: accepted.filter((order) => !isLater(order, now)),
    later: accepted.filter((order) => isLater(order, now)),
    ready: [
      ...inState("ready").sort(by((order) => order.ready_at)),
      ...inState("handed_off").filter(isOwnDelivery),
    ],
    returning: inState("handed_off").filter(comesBack),
  };
};

/** Number of minutes until a time, rounded up. It is negative for a late order. */
export const minutesTo = (at: string, now: number): number => {
  const minutes = (Date.parse(at) - now) / MINUTE_MS;
  return minutes > 0 ? Math.ceil(minutes) : Math.trunc(minutes) + 0;
};

/**
 * Time that is suggested when an order is accepted, for a restaurant that usually needs this many
 * minutes.
 */
export const usual = (minutes: number): number =>
  READY_IN.find((answer) => answer >= minutes) ?? READY_IN[READY_IN.length - 1] ?? minutes;

/** Beginnings of words about allergies, in several languages. */
const ALLERGY = [
  /al{1,2}[eé]rg|ana(?:ph|f)[yi]l|c(?:o?e|œ)lia[cq]|celíac|zöliak|intoler|unverträgl/i,
  /ал{1,2}ерг|αλλεργ/i,
  /حساسي|אלרגי|过敏|過敏|アレルギー|알레르기/,
];

/** Whether a note is about an allergy. */
export const isAllergy = (note: string): boolean =>
  ALLERGY.some((words) => words.test(note.normalize("NFC")));

/** Short number of an order for people: the end of its id, as in messages. */
export const numberOf = (order: { order_id: string; number?: string }): string =>
  order.number ?? order.order_id.slice(-4).toUpperCase();

/** Total number of dishes in an order. */
export const dishesIn = (order: Order): number =>
  order.receipt.lines.reduce((sum, { quantity }) => sum + quantity, 0);

/** Age that the restaurant checks at a pickup, or 0. For a delivery the courier checks it. */
export const ageToCheck = (order: Order): number =>
  order.fulfilment === "pickup" || isOwnDelivery(order)
    ? contentsOf(...order.receipt.lines).age
    : 0;

export const isOwnDelivery = ({ kind }: Order) => kind?.delivered_by === "restaurant";

export const isRequest = ({ kind }: Order) => kind?.source === "courier_request";
