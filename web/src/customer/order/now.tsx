/** Current state of an order: the expected time in large digits, one sentence, and the steps. */

import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { changesCourier, isRemade } from "../../core/food/rescued.ts";
import { ago, day, minutes, span } from "../../core/format.ts";
import type { Order, OrderStatus } from "../../core/schema.ts";
import { t as courierText } from "../../core/texts/availability/index.ts";
import { t } from "../../core/texts/customer-order/index.ts";
import { rescued } from "../../core/texts/rescued/index.ts";
import { now } from "../../core/time/clock.ts";
import { announce } from "../../ui/layout/toast.tsx";
import { minutesLeft } from "./arrival.ts";
import type { Seen } from "./live.ts";
import { type Happening, happeningOf } from "./order-state.ts";
import { hasFailed, PICKUP_STEPS, STEPS, stepOf } from "./progress.ts";

const TICK_MS = 5_000;

/**
 * Age of the courier's position, such as "3 seconds ago". Screen readers do not read each update.
 */
const Ago = ({ since }: { since: number }) => {
  const tick = useSignal(0);
  useEffect(() => {
    const timer = setInterval(() => {
      tick.value++;
    }, TICK_MS);
    return () => clearInterval(timer);
  }, [tick]);
  return <span key={tick.value}>{t("seen_ago", { ago: ago(since) })}</span>;
};

/** Describes the current situation, with the courier's name if it is known. */
const sentenceOf = (happening: Happening, status?: OrderStatus): string => {
  if (happening === "ready" && status?.arrival?.waits_for) return courierText("ready");
  const name = status?.courier?.first_name;
  if (
    name &&
    (happening === "on_the_way" || happening === "at_door" || happening === "at_kitchen")
  ) {
    return t(`named_${happening}`, { name });
  }
  return t(`now_${happening}`);
};

type Now = { order: Order; status: OrderStatus | undefined; seen: Seen | undefined };

export const Now = ({ order, status, seen }: Now) => {
  const happening = happeningOf(order);
  const sentence = changesCourier(order)
    ? rescued("changes_courier")
    : sentenceOf(happening, status);
  const isFirst = useRef(true);
  useEffect(() => {
    if (!isFirst.current) announce(sentence);
    isFirst.current = false;
  }, [sentence]);
  const window = status?.arrival ?? status?.eta ?? order.promised;
  const isGuess = Boolean(status?.arrival?.waits_for);
  const left = happening === "at_door" || isGuess ? undefined : minutesLeft(status?.arrival, now());
  const isLater = day(window.from) !== day(Date.now());
  return (
    <section class="now stack" aria-label={t("state")}>
      <p class="soft small">
        {order.number && `${t("order_number", { number: order.number })} · `}
        <bdi>{order.restaurant_name}</bdi>
      </p>
      {!hasFailed(happening) && (
        <p class="window number">
          {isLater && <span class="day">{day(window.from)} </span>}
          {happening === "at_door" ? t("step_door") : span(window.from, window.to)}
          {isGuess && <span class="left soft"> {courierText("uncertain")}</span>}
          {left && <span class="left soft"> {t("in_about", { minutes: minutes(left) })}</span>}
        </p>
      )}
      <p>
        <b>{sentence}</b>{" "}
        {seen && (
          <span class="soft small seen">
            <Ago since={seen.since} />
          </span>
        )}
      </p>
      {isRemade(order) && <p>{rescued("new_meal")}</p>}
      <Steps order={order} happening={happening} />
    </section>
  );
};

const Steps = ({ order, happening }: { order: Order; happening: Happening }) => {
  const steps = order.fulfilment === "pickup" ? PICKUP_STEPS : STEPS;
  const at = stepOf(happening);
  return (
    <ol class="steps">
      {steps.map((step, place) => {
        const isDone = at !== undefined && place < at;
        const isNow = place === at;
        return (
          <li
            key={step}
            class={isDone ? "done" : isNow ? "under-way" : undefined}
            aria-current={isNow ? "step" : undefined}
          >
            {t(`step_${step}`)}
            {isDone && <span class="heard"> ({t("done")})</span>}
          </li>
        );
      })}
    </ol>
  );
};
