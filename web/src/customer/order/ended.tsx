/**
 * Page of an order that has ended: the result, the final price, and possible actions such as a
 * rating.
 */

import { useSignal } from "@preact/signals";
import { date, money, time } from "../../core/format.ts";
import type { Order } from "../../core/schema.ts";
import { t } from "../../core/texts/customer-order/index.ts";
import { now } from "../../core/time/clock.ts";
import { SupportContact } from "../../screens/company.tsx";
import { TalkButton, Unanswered } from "../../screens/orders/messages.tsx";
import { Badge } from "../../ui/badge.tsx";
import { Button, ButtonLink } from "../../ui/forms/button.tsx";
import { Icon, type IconName } from "../../ui/icon.tsx";
import { Receipt } from "../../ui/money.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { only, pages } from "../pages.ts";
import { Returned } from "../pay/local.tsx";
import { wishFor } from "../wish.ts";
import { happeningOf } from "./order-state.ts";
import { orderAgain } from "./ordering.ts";
import { Papers } from "./papers.tsx";
import { endedAt, openUntil } from "./progress.ts";
import { isRated } from "./rated.ts";
import { belowDishes, costOf } from "./receipt.ts";
import { ReceiptSheet } from "./receipt-sheet.tsx";
import { mayTip, Tips } from "./tips.tsx";

const SIGNS: Record<string, IconName> = { completed: "check", no_show: "alert" };

/** Reason why the order was not delivered, as the restaurant or the server has given it. */
const reasonOf = ({ reject_reason: rejected, cancel_reason: cancelled }: Order) =>
  (rejected && t.find(`rejected_${rejected}`)) ??
  (cancelled && t.find(`cancelled_${cancelled}`)) ??
  undefined;

/**
 * Reasons for which the same restaurant would probably reject the order again. The page then
 * suggests other restaurants.
 */
const IN_VAIN = ["closing_early", "busy", "equipment", "other", "restaurant_closed", "no_courier"];

/** Buttons for the next action: a rating, the same order again, or another restaurant. */
const Next = ({ order }: { order: Order }) => {
  const can = openUntil(order);
  const why = order.reject_reason ?? order.cancel_reason ?? "";
  const isTooFar = why === "too_far";
  const isInVain = order.state === "expired" || IN_VAIN.includes(why) || isTooFar;
  const canRate = can.rating(now()) || mayTip(order);
  const isDone = isRated(order.order_id);
  const isFirst = !isInVain && !(canRate && !isDone);
  const pickUp = () => {
    wishFor({ fulfilment: "pickup" });
    return orderAgain(order);
  };
  return (
    <>
      {canRate && (
        <ButtonLink
          kind={isDone ? "plain" : "main"}
          large
          wide
          icon="star"
          href={pages.to("rate", { id: order.order_id })}
        >
          {isDone ? t("other_stars") : t("how_was_it")}
        </ButtonLink>
      )}
      {isInVain && !only && (
        <ButtonLink kind="main" large wide icon="search" href={pages.to("find")}>
          {t("other_restaurants")}
        </ButtonLink>
      )}
      {isTooFar ? (
        <Button large wide icon="bag" onPress={pickUp}>
          {t("take_pickup")}
        </Button>
      ) : (
        <Button
          kind={isFirst ? "main" : "plain"}
          large
          wide
          icon="turn"
          onPress={() => orderAgain(order)}
        >
          {t("same_again")}
        </Button>
      )}
    </>
  );
};

export const Ended = ({ order, onChange }: { order: Order; onChange?: () => unknown }) => {
  const isOpen = useSignal(false);
  const happening = happeningOf(order);
  const ended = endedAt(order);
  const path = { id: order.order_id };
  const isGood = order.state === "completed";
  const why = reasonOf(order);
  const cost = costOf(order);
  return (
    <div class="column stack ended">
      <section class="stack outcome" aria-label={t("state")}>
        <span class={isGood ? "sign good" : "sign"}>
          <Icon name={SIGNS[order.state] ?? "close"} />
        </span>
        <h2>{t(`now_${happening}`)}</h2>
        <p class="soft">
          <bdi>{order.restaurant_name}</bdi>
          {ended && ` · ${date(ended)}, ${time(ended)}`}
        </p>
        {why && <p>{why}</p>}
        {cost && <p class="strong">{cost}</p>}
      </section>
      {order.conversation && (
        <section class="card stack">
          <Unanswered of={order.conversation} own="customer" />
          <TalkButton
            orderId={order.order_id}
            of={order.conversation}
            own="customer"
            onSent={() => onChange?.()}
          />
        </section>
      )}
      <Returned order={order} />
      <Tips order={order} />
      <Next order={order} />
      <section class="card" aria-label={t("receipt")}>
        <Receipt lines={[...linesOf(order), ...(isGood ? belowDishes(order.receipt) : [])]} />
        <Refunds order={order} />
        <Button
          kind="quiet"
          icon="receipt"
          onPress={() => {
            isOpen.value = true;
          }}
        >
          {t(isGood ? "whole_receipt" : "receipt")}
        </Button>
        <Papers order={order} />
      </section>
      <Rows>
        <Row
          picture={<Icon name="help" />}
          title={t("something_wrong")}
          detail={order.claim_ids?.length ? t("claims_made") : undefined}
          href={pages.to("help", path)}
        />
      </Rows>
      {isOpen.value && (
        <ReceiptSheet
          order={order}
          onClose={() => {
            isOpen.value = false;
          }}
        />
      )}
    </div>
  );
};

const linesOf = ({ receipt }: Order) =>
  receipt.lines.map(({ title, quantity, total }) => ({
    text: (
      <>
        {quantity} × <bdi>{title}</bdi>
      </>
    ),
    amount: total,
  }));

/** Amounts that were refunded or are being refunded. */
const Refunds = ({ order: { refunds = [] } }: { order: Order }) => (
  <ul class="stack refunds">
    {refunds.map(
      ({ refund_id: id, to_voucher: share }) =>
        share && <li key={`${id}/voucher`}>{t("to_voucher", { amount: money(share) })}</li>,
    )}
    {refunds
      .filter(({ amount }) => amount.amount > 0)
      .map(({ refund_id: id, amount, state, owed }) => (
        <li key={id} class="side wrap refund">
          <span>{t("refund", { amount: money(amount) })}</span>
          <Badge kind={state === "failed" ? "bad" : owed || state === "pending" ? "warm" : "good"}>
            {t.find(`refund_${owed ? "owed" : state}`) ?? state}
          </Badge>
        </li>
      ))}
    {refunds.some(({ owed }) => owed) && (
      <li class="stack">
        <p class="soft small">{t("refund_owed_how")}</p>
        <SupportContact />
      </li>
    )}
  </ul>
);
