/** The desk's corrections of an order, and its messages. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { money } from "../../core/format.ts";
import type { Fault, Order } from "../../core/schema.ts";
import { t as fix } from "../../core/texts/corrections/index.ts";
import { t as deskText } from "../../core/texts/desk/index.ts";
import { t as steer } from "../../core/texts/desk-steer/index.ts";
import { ChangeSheet } from "../../screens/orders/change.tsx";
import { refuseChange } from "../../screens/orders/correction.tsx";
import { TalkView } from "../../screens/orders/messages.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { useText } from "../../ui/forms/field.tsx";
import { Bearer, VoucherButton } from "../money/remedies.tsx";
import { Deed, Reason } from "../parts/deed.tsx";
import { closeOver, openOver } from "../parts/over.ts";
import { isOver } from "./worth.ts";

type Done = { order: Order; onDone: () => unknown };

export const OrderCorrections = ({ order, onDone }: Done) => (
  <>
    {order.proposed_change && (
      <p class="note" role="status">
        {fix("proposal_waits", { total: money(order.proposed_change.total) })}{" "}
        <Button kind="quiet" onPress={() => refuseChange(order).then(onDone)}>
          {fix("withdraw")}
        </Button>
      </p>
    )}
    {!isOver(order) && (
      <Button
        icon="edit"
        onPress={() =>
          openOver(<ChangeSheet order={order} onChange={onDone} onClose={closeOver} />)
        }
      >
        {fix("change_order")}
      </Button>
    )}
    {(order.delivery_state === "delivered" ||
      (order.state === "completed" && order.kind?.delivered_by === "restaurant")) && (
      <Button icon="edit" onPress={() => openOver(<DeliveredDeed order={order} onDone={onDone} />)}>
        {steer("wrong_delivered")}
      </Button>
    )}
    {order.account_id && !order.kind?.entered_by && (
      <VoucherButton
        id={order.account_id}
        about={deskText("order_title", { number: order.number })}
      />
    )}
  </>
);

export const OrderTalk = ({ order, onDone }: Done) => (
  <section class="card stack" aria-label={fix("messages")}>
    <h2>{fix("messages")}</h2>
    <TalkView
      key={order.order_id}
      orderId={order.order_id}
      of={order.conversation}
      own="desk"
      onSent={onDone}
    />
  </section>
);

const TRUTHS = ["under_way", "not_delivered", "cash_not_collected"] as const;

const DeliveredDeed = ({ order, onDone }: Done) => {
  const truth = useSignal<(typeof TRUTHS)[number] | undefined>();
  const fault = useSignal<Fault>("courier");
  const reason = useText();
  const possible = !order.delivery_id
    ? TRUTHS.slice(1, 2)
    : TRUTHS.slice(0, order.payment_state === "cash_collected" ? 3 : 2);
  const correct = async (key: string) => {
    if (!truth.value) return;
    const body = { truth: truth.value, fault: fault.value, reason: reason.value };
    await call("POST /v1/admin/order/{order_id}/correct", {
      path: { order_id: order.order_id },
      body,
      key,
    });
    await onDone();
  };
  return (
    <Deed
      title={steer("wrong_delivered")}
      act={steer("correct")}
      done={steer("corrected")}
      waits={!(truth.value && reason.value.trim())}
      onDo={correct}
    >
      <OneOf
        label={steer("what_happened")}
        value={truth.value}
        options={possible.map((value) => ({
          value,
          text: steer(value),
          detail: steer(`${value}_then`),
        }))}
        onChange={(value) => {
          truth.value = value;
        }}
      />
      {truth.value === "not_delivered" && order.delivery_id && (
        <Bearer value={fault} among={["courier", "platform", "customer"]} />
      )}
      <Reason value={reason} />
    </Deed>
  );
};
