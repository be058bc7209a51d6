/** Changes the state of the restaurant's current orders. */

import { signal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import type { AdditionAnswer, Instead, Order, StaffStatusPatch } from "../../core/schema.ts";
import { t as fix } from "../../core/texts/corrections/index.ts";
import { now } from "../../core/time/clock.ts";
import { stillMeant } from "../../screens/second-thoughts.ts";
import { toast } from "../../ui/layout/toast.tsx";
import { here } from "../shift/tablet.ts";
import { orders, take } from "./current.ts";
import { numberOf, rings } from "./view.ts";

const MINUTE_MS = 60_000;

/** Error message if a change failed. `undefined` if it succeeded. */
export type Refused = string | undefined;

const tried = async (act: () => Promise<Order | undefined>): Promise<Refused> => {
  try {
    const order = await act();
    if (order) take(order);
    return undefined;
  } catch (error) {
    // Another tablet was faster, or the result is unknown. The page loads the current state.
    void orders.refresh();
    return explain(error).text;
  }
};

/** Shows the error of a change on the page itself. Dialogs show errors in their own place. */
export const told = async (saying: Promise<Refused>): Promise<void> => {
  const text = await saying;
  if (text) toast({ text, kind: "bad" });
};

const of = (order: Order) => ({ path: { ...here(), order_id: order.order_id } });

/** Changes the state of an order. */
export const say = (order: Order, body: StaffStatusPatch): Promise<Refused> =>
  tried(() =>
    call("PATCH /v1/restaurant/{id}/order/{order_id}/status", {
      ...of(order),
      body,
      keepalive: true,
    }),
  );

/** Ids of the orders with a final step that can still be taken back, or is being sent. */
export const pending = signal<string[]>([]);

/** Sends a final step after five seconds. Returns whether it was made. */
export const sayFinally = async (order: Order, body: StaffStatusPatch): Promise<boolean> => {
  const id = order.order_id;
  if (pending.value.includes(id)) return false;
  pending.value = [...pending.value, id];
  const isMeant = await stillMeant(
    fix(body.status === "ready" ? "will_be_ready" : "will_end", { number: numberOf(order) }),
  );
  const text = isMeant ? await say(order, body) : undefined;
  pending.value = pending.value.filter((one) => one !== id);
  if (text) toast({ text, kind: "bad" });
  return isMeant && !text;
};

export const undoReady = (order: Order): Promise<Refused> =>
  tried(() => call("POST /v1/restaurant/{id}/order/{order_id}/undo", of(order)));

export const answerAddition = (order: Order, body: AdditionAnswer): Promise<Refused> =>
  tried(() => call("POST /v1/restaurant/{id}/order/{order_id}/addition", { ...of(order), body }));

/** Accepts a new order. `minutes` is left out for scheduled orders, because their time is known. */
export const accept = (order: Order, minutes?: number): Promise<Refused> =>
  say(order, { status: "accepted", ready_in_minutes: minutes });

/** Delays an order by this time after the promised one, or after now if that time is over. */
export const delay = (order: Order, minutes: number): Promise<Refused> =>
  tried(async () => {
    const from = Math.max(order.ready_at ? Date.parse(order.ready_at) : 0, now());
    const ready_at = new Date(from + minutes * MINUTE_MS).toISOString();
    const body = { ready_at };
    await call("POST /v1/restaurant/{id}/order/{order_id}/delay", { ...of(order), body });
    await orders.refresh();
    return undefined;
  });

/** Proposes a replacement for a line. The customer answers, or has decided when ordering. */
export const propose = (order: Order, line: number, instead: Instead): Promise<Refused> =>
  tried(() =>
    call("POST /v1/restaurant/{id}/order/{order_id}/substitution", {
      ...of(order),
      body: { line, instead },
    }),
  );

/**
 * Revisions of orders that were touched on this tablet. It stops ringing without waiting for the
 * server.
 */
const touched = signal<Record<string, number>>({});

/** Whether this tablet rings for an order. After a later change of the order it may ring again. */
export const isRinging = (order: Order): boolean =>
  rings(order) && order.revision > (touched.value[order.order_id] ?? 0);

/**
 * Records that somebody has looked at an order. This tablet stops ringing at once, and the others
 * after the server has informed them.
 */
export const touch = async (order: Order): Promise<void> => {
  if (!isRinging(order)) return;
  touched.value = { ...touched.value, [order.order_id]: order.revision };
  try {
    await call("POST /v1/restaurant/{id}/order/{order_id}/seen", of(order));
    await orders.refresh();
  } catch {
    // The server does not know that the order was seen, so this tablet rings again too.
    const { [order.order_id]: _, ...others } = touched.value;
    touched.value = others;
  }
};
