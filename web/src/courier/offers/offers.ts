/** Offers of deliveries. The phone rings until the courier answers or the offer expires. */

import { computed, effect, type ReadonlySignal, signal, untracked } from "@preact/signals";
import { isRefused } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { distance } from "../../core/format.ts";
import type { Offer } from "../../core/schema.ts";
import { t } from "../../core/texts/courier/index.ts";
import { now } from "../../core/time/clock.ts";
import { closeNotifications } from "../../screens/push/device.ts";
import { announce, toast } from "../../ui/layout/toast.tsx";
import { here } from "../route/riding.ts";
import { refresh } from "../work/assignments.ts";
import { resume } from "../work/taking.ts";
import { work } from "../work/work.ts";
import { ring } from "./alarm.ts";
import { wholeWay } from "./offer.tsx";
import { payOf } from "./pay.ts";

const over = signal<string[]>([]);
/** Time after the end of an offer during which the server still accepts an answer. */
const GRACE_MS = 2_000;

/** The offer that waits for an answer. */
export const offered: ReadonlySignal<Offer | undefined> = computed(() =>
  work.value?.offers.find(({ offer_id }) => !over.value.includes(offer_id)),
);

/** Hides an offer that was answered or has expired, even if the server still lists it. */
export const close = ({ offer_id, order_id }: Offer) => {
  void closeNotifications((one) => one.kind === "courier_offer" && one.order_id === order_id);
  over.value = [...over.value.slice(-20), offer_id];
};

/**
 * Accepts or declines an offer. The answer does not wait for a network, because only the server can
 * assign the delivery.
 */
export const reply = async (offer: Offer, status: "accepted" | "declined") => {
  const { order_id, fence, expires_at } = offer;
  const path = { id: "me", order_id };
  const within_ms = Math.max(Date.parse(expires_at) - now(), 0) + GRACE_MS;
  try {
    const asked = { path, body: { status, fence }, within_ms };
    await call("PATCH /v1/delivery/{id}/order/{order_id}/status", asked);
  } catch (error) {
    const isGone = isRefused(error, "offer_closed", "not_offerable");
    // If a refusal does not arrive, the offer expires by itself, with the same result.
    const text = isGone ? t("offer_gone") : explain(error).text;
    if (status === "accepted") toast({ text, kind: "bad" });
  }
  await refresh();
  close(offer);
  await resume(order_id);
};

/** Plays the sound once for each new offer. Must be called once. */
export const ringForOffers = () => {
  const id = computed(() => offered.value?.offer_id);
  effect(() => {
    if (!id.value) return undefined;
    const stop = new AbortController();
    untracked(() => {
      const offer = offered.peek();
      if (!offer) return;
      const way = t("in_all", { distance: distance(wholeWay(offer, here.peek())) });
      announce(`${t("new_delivery")}: ${[payOf(offer), way].filter(Boolean).join(", ")}`);
      ring((Date.parse(offer.expires_at) - now()) / 1_000, stop.signal);
    });
    return () => stop.abort();
  });
};
