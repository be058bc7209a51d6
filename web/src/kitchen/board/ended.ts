/** Orders that have left the kitchen, and cancellations that it has not confirmed yet. */

import { signal } from "@preact/signals";
import { answer, call } from "../../core/api/nodes.ts";
import type { Order } from "../../core/schema.ts";
import { t } from "../../core/texts/kitchen/index.ts";
import { followed } from "../shift/followed.ts";
import { here } from "../shift/tablet.ts";

const PAGE = 100;

/** Orders that others ended. The city keeps the list, so a tablet that was off misses none. */
export const cancellations = followed<Order[]>(
  () => `cancellations/${here().id}`,
  async () => {
    const asked = { path: here(), query: { limit: PAGE } };
    const done = await answer("GET /v1/restaurant/{id}/cancellations", asked);
    return { ...done, value: done.value.data };
  },
);

/** Orders that were confirmed here. They stop ringing even if the city cannot be reached. */
const silenced = signal<string[]>([]);

export const isCancellationRinging = (): boolean =>
  (cancellations.content().value ?? []).some(({ order_id: id }) => !silenced.value.includes(id));

/** Confirms cancellations for all tablets of the restaurant. */
export const confirmEnds = async (ended: Order[]): Promise<void> => {
  silenced.value = [...silenced.value, ...ended.map(({ order_id: id }) => id)].slice(-PAGE);
  for (const { order_id } of ended) {
    await call("POST /v1/restaurant/{id}/order/{order_id}/seen", { path: { ...here(), order_id } });
  }
  await cancellations.refresh();
};

export const endingOf = ({ state }: Order): string => t.find(`ended_${state}`) ?? state;

/** Explains why an order was not completed, and whether the restaurant is paid for it. */
export const whyEnded = ({ state, cancel_reason, reject_reason, bill }: Order): string => {
  if (state === "completed" || state === "handed_off") return "";
  const reason = cancel_reason ?? reject_reason;
  const why = reason && `${t.find(`because_${reason}`) ?? t("because_operator")}.`;
  const pay = bill && t(bill.restaurant_paid ? "you_are_paid" : "you_are_not_paid");
  return [why, pay].filter(Boolean).join(" ");
};

/** Lists the dishes of an order in one line. */
export const dishLine = ({ receipt }: Order): string =>
  receipt.lines.map(({ quantity, title }) => `${quantity}× ${title}`).join(", ");
