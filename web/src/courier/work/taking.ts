/** Takes deliveries without an offer, and learns why the courier has lost one. */

import { computed, type ReadonlySignal, signal } from "@preact/signals";
import { isRefused } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { small } from "../../core/device/device.ts";
import { w } from "../../core/texts/courier-waiting/index.ts";
import { now } from "../../core/time/clock.ts";
import { toast } from "../../ui/layout/toast.tsx";
import { type Item, news } from "../news/news.ts";
import { refresh, streamedWaiting } from "./assignments.ts";
import { outbox } from "./outbox.ts";
import { assigned, during } from "./work.ts";

/** Reasons that need an explanation. Couriers know the others. */
const EXPLAINED = ["silent", "no_progress", "kitchen_late", "removed", "shift_ended"] as const;
/** Time for which a loss is shown. */
const SHOWN_MS = 30 * 60_000;
/** Most losses that are shown at once. */
const MOST = 2;
const NAME = "losses read";

export type Loss = {
  /** Id of the news item. */
  id: string;
  order_id: string;
  number: string;
  reason: (typeof EXPLAINED)[number];
  may_take: boolean;
};

const found = signal<Loss[]>([]);
const dismissed = signal<string[]>([]);
const heldOf = (order_id?: string) =>
  assigned.value?.deliveries.find((one) => one.order_id === order_id);

/** Recently lost deliveries, until the courier has read the reason. */
export const losses: ReadonlySignal<Loss[]> = computed(() =>
  found.value.filter(({ id, order_id }) => !dismissed.value.includes(id) && !heldOf(order_id)),
);

export const dismissLoss = ({ id }: { id: string }) => {
  dismissed.value = [...dismissed.value.slice(-20), id];
  small.write(NAME, dismissed.value);
};

/** Takes a waiting delivery. */
export const take = async (order_id: string) => {
  try {
    await call("POST /v1/delivery/{id}/order/{order_id}/take", { path: { id: "me", order_id } });
  } catch (error) {
    const text = isRefused(error, "offer_closed") ? w("gone") : explain(error).text;
    toast({ text, kind: "bad" });
    if (isRefused(error, "offer_closed")) {
      streamedWaiting.value = streamedWaiting.value?.filter((it) => it.order_id !== order_id);
    }
  }
  await refresh();
  await resume(order_id);
};

/** Sends the steps again that were rejected while a delivery was lost, once it is back. */
export const resume = async (order_id: string) => {
  const fence = heldOf(order_id)?.fence;
  if (fence === undefined) return;
  for (const { key, owner, work } of outbox.refused.peek()) {
    if (work.order_id !== order_id) continue;
    const givesBack = work.kind === "step" && work.status === "dropped";
    if (!givesBack) await outbox.add(owner, { ...work, fence });
    await outbox.dismiss(key);
  }
};

const read = async ({ id, order_id = "", number = "" }: Item, signal: AbortSignal) => {
  try {
    const asked = { path: { id: "me", order_id }, signal };
    const loss = await call("GET /v1/delivery/{id}/order/{order_id}/loss", asked);
    const reason = EXPLAINED.find((one) => one === loss.reason);
    return reason ? [{ id, order_id, number, reason, may_take: loss.may_take }] : [];
  } catch (error) {
    // The order was cancelled or exchanged, or the courier has it again.
    if (isRefused(error, "order_unknown")) dismissLoss({ id });
    return found.peek().filter((known) => known.id === id);
  }
};

/** Reads the reasons again whenever the assignments or the waiting deliveries change. Must be called once. */
export const watchLosses = () => {
  dismissed.value = small.read<string[]>(NAME) ?? [];
  const look = async (signal: AbortSignal) => {
    const all = news().value?.items.filter(({ kind }) => kind === "unassigned") ?? [];
    const lost = all
      .filter((item) => item === all.find(({ order_id }) => order_id === item.order_id))
      .filter(({ id, at }) => now() - Date.parse(at) < SHOWN_MS && !dismissed.value.includes(id));
    const answers = await Promise.all(lost.slice(0, MOST).map((item) => read(item, signal)));
    if (!signal.aborted) found.value = answers.flat();
  };
  during(
    () => [assigned.value, streamedWaiting.value],
    (signal) => void look(signal),
  );
};
