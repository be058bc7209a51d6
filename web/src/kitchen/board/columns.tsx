/** Columns of the order page: new orders, orders in preparation, and orders that are ready. */

import { useComputed, useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { count, day, minutes, money, time } from "../../core/format.ts";
import type { Order } from "../../core/schema.ts";
import { t as fix } from "../../core/texts/corrections/index.ts";
import { t } from "../../core/texts/kitchen/index.ts";
import { t as shop } from "../../core/texts/shops/index.ts";
import { Count } from "../../ui/badge.tsx";
import { Countdown } from "../../ui/countdown.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Icon, type IconName } from "../../ui/icon.tsx";
import { second } from "../shift/clock.ts";
import { house } from "../shift/house.ts";
import { accept, isRinging, say, sayFinally, told, touch, undoReady } from "./orders.ts";
import { OwnButtons } from "./own-delivery.tsx";
import { Due, Ticket } from "./ticket.tsx";
import {
  isOwnDelivery,
  isRequest,
  minutesTo,
  numberOf,
  type Places,
  READY_IN,
  usual,
} from "./view.ts";
import "./columns.css";

/** Dialog that can be opened for an order. */
export type Opening = "details" | "reject" | "hand_over";
type Open = (what: Opening, order: Order) => void;

/** Number of seconds before a deadline from which an order is marked as urgent. */
const URGENT_S = 60;

const Column = (props: {
  name: string;
  icon: IconName;
  class: string;
  count: number;
  empty: string;
  children: ComponentChildren;
}) => (
  <section class={`column ${props.class}`} aria-label={props.name}>
    <h2>
      <Icon name={props.icon} />
      {props.name}
      {props.count > 0 && <Count value={props.count} />}
    </h2>
    <div class="tickets">
      {props.count === 0 && <p class="none">{props.empty}</p>}
      {props.children}
    </div>
  </section>
);

export const Columns = ({ places, onOpen }: { places: Places; onOpen: Open }) => {
  const { fresh, cooking, later, ready, returning } = places;
  return (
    <div class="board">
      <Column name={t("new")} icon="bell" class="fresh" count={fresh.length} empty={t("no_new")}>
        {fresh.map((order, place) => (
          <Fresh key={order.order_id} order={order} place={place} onOpen={onOpen} />
        ))}
      </Column>
      <Column
        name={t("cooking")}
        icon="pot"
        class="cooking"
        count={cooking.length}
        empty={t("no_cooking")}
      >
        {cooking.map((order, place) => (
          <Cooking key={order.order_id} order={order} place={place} onOpen={onOpen} />
        ))}
        {later.length > 0 && <Later orders={later} onOpen={onOpen} />}
      </Column>
      <Column
        name={t("ready")}
        icon="bag"
        class="ready"
        count={ready.length + returning.length}
        empty={t("no_ready")}
      >
        {returning.map((order, place) => (
          <Returning key={order.order_id} order={order} place={place} />
        ))}
        {ready.map((order, place) => (
          <Ready
            key={order.order_id}
            order={order}
            place={place + returning.length}
            onOpen={onOpen}
          />
        ))}
      </Column>
    </div>
  );
};

type Card = { order: Order; place: number; onOpen: Open };

/** New order. The tablet rings until somebody touches the order. A second tap accepts it. */
const Fresh = ({ order, place, onOpen }: Card) => {
  const isSending = useSignal(false);
  const own = usual(house.content().value?.preparation_minutes ?? READY_IN[1]);
  const take = async (ready?: number) => {
    isSending.value = true;
    await told(accept(order, ready));
    isSending.value = false;
  };
  const slot = order.when === "asap" ? undefined : order.when.slot;
  return (
    <Ticket
      order={order}
      place={place}
      look={isRinging(order) ? "new" : undefined}
      way={<Way order={order} />}
      end={
        order.accept_by && <Countdown until={order.accept_by} urgent_s={URGENT_S} shown_s={3_600} />
      }
      onTouch={() => void touch(order)}
      onOpen={() => onOpen("details", order)}
    >
      <div class="side">
        <p class="grow strong" aria-hidden="true">
          {!slot && t("ready_in")}
        </p>
        <button type="button" class="cannot" onClick={() => onOpen("reject", order)}>
          {t("cannot")}
        </button>
      </div>
      {slot ? (
        <Button kind="main" large wide onPress={() => take()}>
          {t("accept_for", { day: day(slot), time: time(slot) })}
        </Button>
      ) : (
        <fieldset class="ready-in" disabled={isSending.value}>
          <legend class="heard">{t("ready_in")}</legend>
          {READY_IN.map((answer) => (
            <Button
              key={answer}
              large
              kind={answer === own ? "main" : "plain"}
              onPress={() => take(answer)}
            >
              <span class="answer number">
                {count(answer)} <small>{minutes(answer).replace(count(answer), "").trim()}</small>
                <small class="verb">{t("accept_short")}</small>
              </span>
            </Button>
          ))}
        </fieldset>
      )}
    </Ticket>
  );
};

const Cooking = ({ order, place, onOpen }: Card) => {
  const { ready_at: at, substitution } = order;
  const isLate = useComputed(() => at != null && minutesTo(at, second.value) < 0);
  const isWaiting = order.state === "accepted" && !isRequest(order);
  return (
    <Ticket
      order={order}
      place={place}
      look={isRinging(order) ? "new" : isLate.value ? "late" : undefined}
      way={<Way order={order} />}
      end={at && <Due at={at} />}
      onTouch={() => void touch(order)}
      onOpen={() => onOpen("details", order)}
    >
      {substitution ? (
        <p class="asked" role="status">
          <span class="grow">{t("asked")}</span>
          <Countdown until={substitution.answer_by} urgent_s={0} />
        </p>
      ) : (
        <div class="steps">
          {isWaiting && (
            <Button
              kind="main"
              large
              icon="pot"
              onPress={() => told(say(order, { status: "preparing" }))}
            >
              {t("start")}
            </Button>
          )}
          <Button
            kind={isWaiting ? "plain" : "main"}
            large
            icon="check"
            onPress={() => sayFinally(order, { status: "ready" })}
          >
            {t("is_ready")}
          </Button>
        </div>
      )}
    </Ticket>
  );
};

/**
 * Accepted orders for a later time. They are shown as short lines, so that nobody prepares them too
 * early.
 */
const Later = ({ orders, onOpen }: { orders: Order[]; onOpen: Open }) => (
  <section class="later">
    <h3>{t("later")}</h3>
    <ul>
      {orders.map((order) => (
        <li key={order.order_id}>
          <button type="button" onClick={() => onOpen("details", order)}>
            <b class="number">{numberOf(order)}</b>
            <span class="grow">
              {order.receipt.lines.map(({ title }) => title).join(", ") || order.recipient}
            </span>
            {order.ready_at && (
              <span class="number">
                {day(order.ready_at)} {time(order.ready_at)}
              </span>
            )}
          </button>
        </li>
      ))}
    </ul>
  </section>
);

const Ready = ({ order, place, onOpen }: Card) => (
  <Ticket
    order={order}
    place={place}
    look={order.kind?.overdue ? "late" : "calm"}
    way={<Way order={order} />}
    end={order.state === "ready" && order.ready_at && <Waits since={order.ready_at} />}
    onOpen={() => onOpen("details", order)}
  >
    {order.fulfilment === "pickup" && (
      <Button kind="main" large wide onPress={() => onOpen("hand_over", order)}>
        {t("hand_over")}
      </Button>
    )}
    <OwnButtons order={order} />
    {order.state === "ready" && (
      <Button kind="quiet" wide icon="turn" onPress={() => told(undoReady(order))}>
        {fix("not_ready")}
      </Button>
    )}
  </Ticket>
);

/** Time for which the food has been ready. */
const Waits = ({ since }: { since: string }) => {
  const waited = useComputed(() => Math.max(0, -minutesTo(since, second.value)));
  return <bdi class="waits number">{t("waits", { minutes: minutes(waited.value) })}</bdi>;
};

/**
 * Order that could not be delivered and comes back. The courier asks for the code when handing over
 * the food.
 */
const Returning = ({ order, place }: { order: Order; place: number }) => (
  <Ticket order={order} place={place} look="late" way={t("comes_back")} end={null}>
    {order.handover_code && (
      <p class="code">
        {t("say_code")} <b class="number">{order.handover_code}</b>
      </p>
    )}
  </Ticket>
);

/** Way in which the food leaves the restaurant. A courier who is already waiting is highlighted. */
const Way = ({ order }: { order: Order }) => {
  if (order.fulfilment === "pickup") {
    return (
      <>
        {t("pickup")}
        {order.recipient && (
          <>
            {" "}
            · <bdi class="strong">{order.recipient}</bdi>
          </>
        )}
        {order.payment_state === "cash_due" && (
          <b> · {fix("cash", { amount: money(order.receipt.total) })}</b>
        )}
      </>
    );
  }
  if (isOwnDelivery(order))
    return <b>{shop(order.state === "handed_off" ? "is_handed_off" : "own_delivery")}</b>;
  if (order.state === "placed") return <>{t("delivery")}</>;
  if (order.delivery_state === "at_store") {
    return (
      <b class="is-here">
        <Icon name="bike" />
        {t("courier_here")}
      </b>
    );
  }
  return <>{t(order.delivery_state === "assigned" ? "courier_coming" : "courier_sought")}</>;
};
