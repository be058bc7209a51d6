/**
 * The courier's deliveries as the page shows them: the assignments from the server, with the steps
 * that wait on the phone. During work, it also follows live events and sends the position.
 */

import { computed, effect, type ReadonlySignal, signal, untracked } from "@preact/signals";
import { CallError, type Refusal } from "../../core/api/call-error.ts";
import { connection } from "../../core/api/connection.ts";
import { follow } from "../../core/api/follow.ts";
import { answer, call } from "../../core/api/nodes.ts";
import { type Content, contentOf, contentRevision } from "../../core/api/store.ts";
import { stayAwake } from "../../core/device/awake.ts";
import { account, me, owner, readMe } from "../../core/login/session.ts";
import type {
  Assigned,
  Assignments,
  Courier,
  CourierStatus,
  Event,
  Order,
} from "../../core/schema.ts";
import { t } from "../../core/texts/courier/index.ts";
import { now } from "../../core/time/clock.ts";
import { city } from "../../screens/city.ts";
import { stillMeant } from "../../screens/second-thoughts.ts";
import { readMissedNews } from "../news/missed-news.ts";
import { hear, type Item, lastHeard, news, noteUnasked } from "../news/news.ts";
import { ringOnce } from "../offers/alarm.ts";
import { measured, ride } from "../route/riding.ts";
import { isOnShift, turns } from "../shift/turns.ts";
import { assignments, refresh, renew, streamedWaiting, takeWork } from "./assignments.ts";
import { memoryOf, openMemory, remember } from "./memory.ts";
import { held, momentOfStep, outbox, type Said, type Told } from "./outbox.ts";
import { moved, numberOf } from "./steps.ts";
import { unaskedIn } from "./unasked.ts";

/** Maximum time that the page waits for the result of a PIN before it continues. */
const VERDICT_MS = 3_000;

/** Time between two requests for a place to wait, which changes without an event. */
const WAITING_MS = 30_000;

/** Problems after which a courier waits for the desk, and brings nothing back. */
const STUCK = ["accident", "vehicle", "lost"];

const checked = signal<{ order_id: string; status: CourierStatus } | undefined>();
const opened = signal(false);

/** Whether the stored data was read from the phone. */
export const isOpen: ReadonlySignal<boolean> = opened;

/** Deliveries as the server knows them, without the steps that wait on the phone. */
export const assigned: ReadonlySignal<Assignments | undefined> = computed(() =>
  contentRevision.value >= 0 ? assignments().value : undefined,
);

/** Current deliveries. `undefined` if this phone has never received any from the server. */
export const work: ReadonlySignal<Assignments | undefined> = computed(() => {
  const said = assigned.value;
  const held = checked.value;
  const steps = outbox.waiting.value.flatMap(({ owner: whose, work: step }) => {
    const isHeld = step.kind === "step" && step.status === held?.status;
    const isShown = step.kind === "step" && !(isHeld && step.order_id === held?.order_id);
    return isShown && whose === owner.value ? [step] : [];
  });
  return said && moved(said, steps);
});

export const isCarrying: ReadonlySignal<boolean> = computed(
  () => (work.value?.deliveries.length ?? 0) > 0,
);
/** Whether the courier is on a shift or still has food to deliver. */
export const isAtWork: ReadonlySignal<boolean> = computed(() => isOnShift() || isCarrying.value);

/** Order with the data that its courier can see: dishes, promised time, and cash to collect. */
export const orderOf = (order_id: string): Content<Order> => contentOf(`order/${order_id}`);
const readOrder = async (order_id: string): Promise<void> => {
  const content = orderOf(order_id);
  const read = async () => {
    const done = await answer("GET /v1/order/{order_id}", { path: { order_id } });
    // Orders stay on the phone for days. Only the assignments, which end with the delivery, may
    // contain the customer's data.
    return { ...done, value: { ...done.value, phone: null, recipient: null, address: null } };
  };
  await content.refresh(read);
  // No other event may follow.
  if (content.error !== undefined) await content.loadUntilAnswered(read);
  if (!content.value || memoryOf(order_id).kitchen_phone !== undefined) return;
  const path = { id: content.value.restaurant_id };
  const { name, address, position, phone } = await call("GET /v1/restaurants/{id}", { path });
  const kitchen = { kind: "pickup", point: position, label: `${name}, ${address}` } as const;
  // Food that was picked up with another phone may still have to be returned to the restaurant.
  remember(order_id, {
    kitchen: memoryOf(order_id).kitchen ?? kitchen,
    kitchen_phone: phone ?? null,
  });
};
const readQuietly = (order_id: string) => void readOrder(order_id).catch(() => undefined);
const readCarried = () => {
  for (const { order_id } of work.peek()?.deliveries ?? []) readQuietly(order_id);
};

/** Loads the courier's own data: the vehicle, and whether the courier may work. */
export const readCourier = () => answer("GET /v1/delivery/{id}", { path: { id: "me" } });

type About = Pick<Assigned, "order_id" | "fence" | "number">;
type Only<Kind> = Omit<Extract<Said, { kind: Kind }>, "order_id" | "fence" | "number">;

/** Adds a report to the queue, and returns its key. */
const put = async (about: About, what: Only<"step"> | Only<"picture"> | Only<"attempt">) => {
  const { order_id, fence, number = numberOf(order_id) } = about;
  const said = { order_id, fence, number, ...what } as Said;
  // A PIN is no slip of the thumb, and its answer is needed at once.
  if (said.kind === "step" && said.status === "delivered" && !said.proof?.pin)
    held.set(said, stillMeant(t("will_be_delivered", { number })));
  const { key } = await outbox.add(owner.peek() ?? "", said);
  void held.get(said)?.then((isMeant) => (isMeant ? undefined : outbox.dismiss(key)));
  return key;
};

/** Reports a step. The page continues as soon as the step is in the queue. */
export const say = async (
  delivery: About,
  status: CourierStatus,
  more: Pick<Told, "proof" | "reason"> = {},
): Promise<string> => {
  if (status === "at_door") remember(delivery.order_id, { at_door: now(), attempts: [] });
  if (status === "left_door") remember(delivery.order_id, { at_door: undefined, attempts: [] });
  if (more.reason) remember(delivery.order_id, { is_stuck: STUCK.includes(more.reason) });
  const place = status === "delivered" || status === "failed" ? measured() : undefined;
  const step = { kind: "step", status, occurred_at: momentOfStep(), place, ...more } as const;
  return put(delivery, step);
};

/**
 * Reports a step with a number that somebody has read out. Returns the error if the server rejects
 * the number quickly.
 */
export const sayNumber = async (
  delivery: About,
  status: CourierStatus,
  more: Pick<Told, "proof">,
): Promise<Refusal | undefined> => {
  if (connection.peek() === "on") checked.value = { order_id: delivery.order_id, status };
  try {
    const key = await say(delivery, status, more);
    if (checked.peek()) await answered(key);
    const entry = outbox.refused.peek().find((one) => one.key === key);
    // Other errors are shown on a card of their own.
    if (entry?.refused?.code !== "pin_wrong") return undefined;
    await outbox.dismiss(key);
    return entry.refused;
  } finally {
    checked.value = undefined;
  }
};

const answered = (key: string): Promise<void> =>
  new Promise((resolve) => {
    const timer = setTimeout(resolve, VERDICT_MS);
    const end = outbox.waiting.subscribe((waiting) => {
      if (waiting.some((entry) => entry.key === key)) return;
      clearTimeout(timer);
      resolve();
      queueMicrotask(() => end());
    });
  });

/** Reports a photo or signature. It is sent before the step that needs it. */
export const show = async (delivery: About, shows: "photo" | "signature", file: Blob) => {
  const image = { type: file.type, bytes: await file.arrayBuffer() };
  await put(delivery, { kind: "picture", shows, image });
};

/** Reports about an order that the server has not accepted: waiting and rejected ones. */
export const unacceptedOf = (order_id: string) =>
  [...outbox.waiting.value, ...outbox.refused.value].filter((it) => it.work.order_id === order_id);

/** Reports that the courier rang the bell or called. */
export const tellAttempt = async (delivery: About, attempts: number[]) => {
  remember(delivery.order_id, { attempts: [...attempts, now()] });
  await put(delivery, { kind: "attempt" });
};

/** Sends rejected steps again, for example after the restaurant has marked the food as ready. */
export const sayAgain = async (order_id: string) => {
  for (const { key, owner: whose, work: said } of outbox.refused.peek()) {
    if (said.order_id !== order_id) continue;
    await outbox.add(whose, said);
    await outbox.dismiss(key);
  }
};

const listen = async (whileHidden: boolean, onNews: (item: Item) => void, signal: AbortSignal) => {
  const onEvent = (event: Event, hasState: boolean) => {
    const item = hear(event, city().value?.currency ?? "EUR");
    const { order_id } = event.data as { order_id?: string };
    if (order_id && event.type.startsWith("order.")) readQuietly(order_id);
    if (event.type.startsWith("courier.")) void contentOf<Courier>("courier").refresh(readCourier);
    if (item) onNews(item);
    if (
      event.type === "order.message_sent" &&
      (event.data as { recipient?: string }).recipient === "courier"
    )
      ringOnce();
    if (hasState) renew();
    else void refresh();
  };
  const query = { after: lastHeard(), with_state: true, only_changes: true };
  const asked = { path: { id: "me" }, query, signal };
  const catchUp = async () => {
    // A hand-over ends the shift.
    if (asked.query.after || isOnShift()) return;
    await readMissedNews(city().value?.currency ?? "EUR", signal);
  };
  const onOpen = () => {
    // Food may have become ready, or an application been decided, while the stream was closed.
    readCarried();
    const courier = contentOf<Courier>("courier");
    if (!courier.value?.approved) void courier.refresh(readCourier);
    void refresh()
      .then(catchUp)
      .catch(() => undefined);
  };
  const onAlive = (hasState: boolean) => {
    // The stream does not repeat a state, so one that was dropped for a failed request is lost.
    if (assignments().error) void refresh();
    else if (hasState) assignments().confirm();
  };
  const onLost = () => {
    streamedWaiting.value = undefined;
  };
  const listener = { onEvent, onOpen, onState: takeWork, onAlive, onLost, whileHidden };
  await follow("GET /v1/delivery/{id}/stream", asked, listener).catch((error: unknown) => {
    // Users without a login, or who are not couriers, get no events.
    if (!(error instanceof CallError)) throw error;
  });
};

/** Runs `act` while `isSo` returns a value, and starts it again when the value changes. */
export const during = (isSo: () => unknown, act: (signal: AbortSignal) => void) =>
  effect(() => {
    if (!isSo()) return undefined;
    const stop = new AbortController();
    // Signals that `act` reads must not start it again.
    untracked(() => act(stop.signal));
    return () => stop.abort();
  });

/** Calls `onNews` for each delivery that the server has added or exchanged without an offer. */
const tellUnasked = (onNews: (item: Item) => void) => {
  let before: Assignments | undefined;
  assigned.subscribe((after) => {
    const changes = before && after ? unaskedIn(before, after) : [];
    before = after;
    for (const change of changes) onNews(noteUnasked(change));
  });
};

/**
 * Runs everything that the app needs in the background until the page is closed. `onNews` is called
 * for each news item.
 */
export const startWork = async (onNews: (item: Item) => void) => {
  openMemory();
  const kept = [outbox.open(), turns.open(), news().recall(), assignments().recall()];
  await Promise.all(kept).catch(() => undefined);
  opened.value = true;
  during(
    () => account.value,
    (signal) => {
      const who = account.peek() ?? "";
      void outbox.run(who, signal);
      void turns.run(who, signal);
      readMe().catch(() => undefined);
    },
  );
  // When work begins, a new stream is opened that continues while the page is hidden.
  const listener = computed(
    () => me.value?.courier_id && `${me.value.courier_id} ${isAtWork.value}`,
  );
  during(
    () => listener.value,
    (signal) => void listen(isAtWork.peek(), onNews, signal),
  );
  during(
    () => isAtWork.value,
    (signal) => {
      ride(isCarrying, signal);
      stayAwake(signal);
    },
  );
  // The cash to collect may have changed while the phone heard no events.
  const isCash = (id: string) => orderOf(id).value?.payment_state === "cash_due";
  const carried = computed(() =>
    work.value?.deliveries
      .map(({ order_id, state }) => [order_id, state === "at_door" && isCash(order_id)])
      .join(),
  );
  during(() => carried.value, readCarried);
  const isIdle = computed(() => isOnShift() && !isCarrying.value);
  during(
    () => isIdle.value,
    (signal) => {
      const poll = () => document.hidden || assignments().isStreamed || refresh();
      const timer = setInterval(poll, WAITING_MS);
      signal.addEventListener("abort", () => clearInterval(timer));
    },
  );
  tellUnasked(onNews);
  window.addEventListener("online", () => void refresh());
};
