/** List of deliveries that wait for a courier, each with a button that takes it. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { call } from "../../core/api/nodes.ts";
import { distance, money, time } from "../../core/format.ts";
import type { Offer } from "../../core/schema.ts";
import { t } from "../../core/texts/courier/index.ts";
import { w } from "../../core/texts/courier-waiting/index.ts";
import { now } from "../../core/time/clock.ts";
import type { Place } from "../../map/projection.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { signOf } from "../delivery/task.ts";
import { streamedWaiting } from "../work/assignments.ts";
import { take } from "../work/taking.ts";
import { OrderSize } from "./load.tsx";
import { wholeWay } from "./offer.tsx";
import { payOf } from "./pay.ts";
import "./waiting.css";
import { assigned } from "../work/work.ts";

/** Time between two requests for the list, while no stream sends it. */
const EVERY_MS = 10_000;
/** Length of a full list. Its city is busy, and may have thousands of couriers who ask. */
const FULL = 10;
/** Requests that are left out after a full list or a failure. */
const BUSY_SKIPS = 3;

export const LiveWaiting = ({ here }: { here?: Place }) => {
  const list = useSignal<Offer[]>([]);
  const streamed = streamedWaiting.value;
  useEffect(() => {
    if (streamed) {
      list.value = [];
      return;
    }
    const stop = new AbortController();
    const asked = { path: { id: "me" }, signal: stop.signal, within_ms: EVERY_MS };
    let skips = 0;
    const read = async () => {
      const found = await call("GET /v1/delivery/{id}/waiting", asked).catch(() => undefined);
      skips = (found?.data.length ?? FULL) >= FULL ? BUSY_SKIPS : 0;
      // Without an answer, nothing could be taken either.
      if (!stop.signal.aborted) list.value = found?.data ?? [];
    };
    void read();
    const timer = setInterval(() => skips-- > 0 || document.hidden || read(), EVERY_MS);
    return () => {
      clearInterval(timer);
      stop.abort();
    };
  }, [assigned.value, streamed]);
  return <WaitingList list={streamed ?? list.value} here={here} />;
};

export const WaitingList = ({ list, here }: { list: Offer[]; here?: Place }) =>
  list.length === 0 ? null : (
    <section class="stack" aria-label={w("title")}>
      <h2>{w("title")}</h2>
      {list.map((offer) => (
        <Row key={offer.order_id} offer={offer} here={here} />
      ))}
    </section>
  );

const Row = ({ offer, here }: { offer: Offer; here?: Place }) => {
  const { order_id, pickup, ready_at, cash, size } = offer;
  const pay = payOf(offer);
  const [name, address] = signOf(pickup);
  return (
    <article class="waiting-delivery" aria-label={name}>
      <p class="side">
        <b class="grow">
          <bdi>{name}</bdi>
        </b>
        {pay && <b class="number">{pay}</b>}
      </p>
      <p class="soft">
        <bdi>{address}</bdi>
        <br />
        {t("in_all", { distance: distance(wholeWay(offer, here)) })}
        {" · "}
        {Date.parse(ready_at) <= now() ? t("ready") : t("ready_at", { time: time(ready_at) })}
      </p>
      <p class="side wrap">
        <OrderSize size={size} />
        {cash && (
          <Badge kind="warm" icon="card">
            {t("take_cash", { amount: money(cash) })}
          </Badge>
        )}
      </p>
      <Button kind="main" wide onPress={() => take(order_id)}>
        {w("take")}
      </Button>
    </article>
  );
};
