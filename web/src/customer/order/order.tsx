/** Page for following an order. After the end it shows the result. */

import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { explain } from "../../core/api/problems.ts";
import { money } from "../../core/format.ts";
import type { Order, OrderStatus } from "../../core/schema.ts";
import { t as fix } from "../../core/texts/corrections/index.ts";
import { t } from "../../core/texts/customer-order/index.ts";
import { t as shop } from "../../core/texts/shops/index.ts";
import { TalkButton, Unanswered } from "../../screens/orders/messages.tsx";
import { PushInvitation } from "../../screens/push/card.tsx";
import { Button, ButtonLink } from "../../ui/forms/button.tsx";
import { ActionList } from "../../ui/layout/actions.tsx";
import { Loaded } from "../../ui/loaded.tsx";
import { DisruptionNotes } from "../disruptions.tsx";
import { pages } from "../pages.ts";
import { savePaidCard } from "../pay/cards.ts";
import { Returned } from "../pay/local.tsx";
import { Cancel } from "./cancel.tsx";
import { PickupPlace } from "./contact.tsx";
import { AddButton, ChangeButton, Corrections, SaveAddress } from "./corrections.tsx";
import { Delay } from "./delay.tsx";
import { Ended } from "./ended.tsx";
import { type LiveOrder, type Seen, useLiveOrder } from "./live.ts";
import { Now } from "./now.tsx";
import { OrderMap } from "./order-map.tsx";
import { happeningOf, isOver } from "./order-state.ts";
import { PayAgain } from "./pay-again.tsx";
import { hasFailed, isCancellable, isCarried } from "./progress.ts";
import { Proposal } from "./proposal.tsx";
import { ReceiptSheet } from "./receipt-sheet.tsx";
import "./order.css";

const PAID = ["authorized", "capturing", "captured"];

export const OrderPage = ({ id }: { id: string }) => {
  const live = useLiveOrder(id);
  const { order, status, load } = live;
  const { value, error, at } = order;
  const isPaid = PAID.includes(value?.payment_state ?? "");
  useEffect(() => {
    if (isPaid) void savePaidCard(id);
  }, [isPaid, id]);
  return (
    <Loaded
      value={value}
      at={at}
      problem={error === undefined ? undefined : explain(error).text}
      onRetry={load}
    >
      {(known) =>
        isOver(known) ? (
          <Ended order={known} onChange={load} />
        ) : (
          <UnderWay order={known} status={status.value} live={live} />
        )
      }
    </Loaded>
  );
};

type UnderWay = { order: Order; status: OrderStatus | undefined; live: LiveOrder };

type Main = "change" | "talk" | "call" | "way" | undefined;

/** Chooses the action that a customer most likely wants in this state. */
const mainOf = (order: Order): Main => {
  if (order.fulfilment === "pickup") return order.state === "placed" ? "change" : "way";
  if (order.state !== "handed_off") return "change";
  return order.conversation?.may_write_to.includes("courier") ? "talk" : "call";
};

export const UnderWay = ({ order, status, live }: UnderWay) => {
  const sheet = useSignal<"receipt" | "cancel" | undefined>();
  const close = () => {
    sheet.value = undefined;
  };
  const cancel = () => {
    sheet.value = "cancel";
  };
  const happening = happeningOf(order);
  const seen: Seen | undefined = isCarried(order) ? live.seen.value : undefined;
  const isPaying = happening === "confirm" || happening === "declined" || happening === "paying";
  const changing = { order, onChange: live.load };
  const talk = {
    orderId: order.order_id,
    of: order.conversation,
    own: "customer",
    onSent: live.load,
  } as const;
  const asks = isPaying || order.substitution || order.proposed_change || status?.overdue;
  // A dialog lies in its button, which must therefore keep its place while the order moves on.
  const held = useRef<Main>(undefined);
  if (!document.querySelector("dialog[open]")) held.current = asks ? undefined : mainOf(order);
  const main = held.current;
  const call = (kind?: "main") =>
    status?.courier_phone && (
      <ButtonLink kind={kind} icon="phone" href={`tel:${status.courier_phone}`}>
        {t("call_courier")}
      </ButtonLink>
    );
  return (
    <div class="follow">
      <OrderMap order={order} courier={status?.courier?.first_name} seen={seen} />
      <div class="panel stack">
        <Now order={order} status={status} seen={seen} />
        {order.kind?.delivered_by === "restaurant" && <p class="soft">{shop("delivers_itself")}</p>}
        {status && !isPaying && <Delay order={order} status={status} onCancel={cancel} />}
        <Returned order={order} />
        {isPaying && (
          <PayAgain
            key={status?.payment?.payment_id}
            order={order}
            payment={status?.payment ?? order.payments?.at(-1)}
            onChange={live.load}
          />
        )}
        {order.substitution && (
          <Proposal
            key={order.substitution.revision}
            order={order}
            proposal={order.substitution}
            onChange={live.load}
          />
        )}
        <Unanswered of={order.conversation} own="customer" />
        <Pin order={order} />
        {order.payment_state === "cash_due" && !hasFailed(happening) && (
          <p class="pin-card strong">{t("cash_ready", { amount: money(order.receipt.total) })}</p>
        )}
        {order.fulfilment === "pickup" && <PickupPlace order={order} isMain={main === "way"} />}
        {!isPaying && <Corrections order={order} onChange={live.load} />}
        {main === "talk" && <TalkButton {...talk} main={fix("write_courier")} />}
        {main === "call" && call("main")}
        {main === "change" && <ChangeButton {...changing} kind="main" />}
        <DisruptionNotes id={order.restaurant_id} point={order.address?.point} />
        <ActionList>
          {main !== "call" && call()}
          {main !== "talk" && <TalkButton {...talk} />}
          {!isPaying && main !== "change" && <ChangeButton {...changing} />}
          {!isPaying && <AddButton {...changing} />}
          {!isPaying && order.address && <SaveAddress address={order.address} />}
          <Button
            icon="receipt"
            onPress={() => {
              sheet.value = "receipt";
            }}
          >
            {t("receipt")}
          </Button>
          <ButtonLink icon="help" href={pages.to("help", { id: order.order_id })}>
            {t("something_wrong")}
          </ButtonLink>
          {isCancellable(order) && (isPaying || !status?.overdue) && (
            <Button icon="close" onPress={cancel}>
              {t("cancel_order")}
            </Button>
          )}
        </ActionList>
        {!(isPaying || hasFailed(happening)) && <PushInvitation app="customer" />}
        {sheet.value === "receipt" && <ReceiptSheet order={order} onClose={close} />}
        {sheet.value === "cancel" && (
          <Cancel order={order} status={status} onClose={close} onChange={live.load} />
        )}
      </div>
    </div>
  );
};

/** PIN that the customer tells the courier at the door, or the staff at the counter. */
const Pin = ({ order: { door_pin: door, pickup_pin: counter } }: { order: Order }) => {
  const pin = door ?? counter;
  if (!pin) return null;
  return (
    <p class="pin-card">
      <span class="small">{door ? t("say_at_door") : t("say_at_counter")}</span>
      <b class="number" aria-hidden="true">
        {pin}
      </b>
      {/* Screen readers read this PIN digit by digit. */}
      <span class="heard">{[...pin].join(" ")}</span>
    </p>
  );
};
