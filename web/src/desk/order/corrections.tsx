/** The desk's corrections of an order, and its messages. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { ago, money } from "../../core/format.ts";
import type { Fault, Order } from "../../core/schema.ts";
import { t as fix } from "../../core/texts/corrections/index.ts";
import { t as steer } from "../../core/texts/desk-steer/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { refuseChange } from "../../screens/orders/correction.tsx";
import { TalkView } from "../../screens/orders/messages.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { useText } from "../../ui/forms/field.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Fold } from "../../ui/layout/fold.tsx";
import { Bearer } from "../money/remedies.tsx";
import { load, overview } from "../now/overview.ts";
import { Deed, Reason } from "../parts/deed.tsx";

type Done = { order: Order; onDone: () => unknown };

/** Says what is wrong with an order, and what it waits for. */
export const Troubles = ({ order, onDone }: Done) => (
  <>
    {overview()
      .value?.needs.filter((it) => it.order_id === order.order_id)
      .map((need) => (
        <p key={`${need.kind}${need.notice_id}`} class="trouble side" role="status">
          <Icon name="alert" />
          <b class="grow">{say.find("need", need.kind) ?? need.title}</b>
          {ago(need.since)}
        </p>
      ))}
    {order.proposed_change && (
      <p class="note" role="status">
        {fix("proposal_waits", { total: money(order.proposed_change.total) })}{" "}
        <Button kind="quiet" onPress={() => refuseChange(order).then(onDone)}>
          {fix("withdraw")}
        </Button>
      </p>
    )}
  </>
);

export const OrderTalk = ({ order, onDone }: Done) => (
  <section class="card folds" aria-label={fix("messages")}>
    <Fold icon="note" title={fix("messages")} opens={Boolean(order.conversation?.messages.length)}>
      <TalkView
        key={order.order_id}
        orderId={order.order_id}
        of={order.conversation}
        own="desk"
        onSent={() => Promise.all([onDone(), load()])}
      />
    </Fold>
  </section>
);

const TRUTHS = ["under_way", "not_delivered", "cash_not_collected"] as const;

export const DeliveredDeed = ({ order, onDone }: Done) => {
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
