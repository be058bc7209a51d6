/** Actions on an order: the most likely one as a button, and the others in a menu. */

import type { ComponentChild } from "preact";
import type { Order } from "../../core/schema.ts";
import { t as fix } from "../../core/texts/corrections/index.ts";
import { t } from "../../core/texts/desk/index.ts";
import { t as steer } from "../../core/texts/desk-steer/index.ts";
import { ChangeSheet } from "../../screens/orders/change.tsx";
import { CashButton } from "../../screens/shops/entered.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { MoreMenu } from "../../ui/layout/actions.tsx";
import { VoucherDeed } from "../money/remedies.tsx";
import { overview, STUCK } from "../now/overview.ts";
import { Later } from "../parts/later.tsx";
import { closeOver, openOver } from "../parts/over.ts";
import { mayJudge } from "../rights.ts";
import { AnswerDeed, nextOf } from "./answer.tsx";
import { CancelDeed, canBeCancelled } from "./cancel.tsx";
import { canBeDirected, DirectDeed } from "./carrying.tsx";
import { ChangeDeed, changesOf } from "./changes.tsx";
import { DeliveredDeed } from "./corrections.tsx";
import { RefundDeed } from "./refund.tsx";
import { isOver, refillsVoucher, refundable, tipsLeft } from "./worth.ts";

type Done = { order: Order; onDone: () => unknown };
type Act = { text: string; sheet: ComponentChild; isMain?: boolean; isBad?: boolean };

const TAKEN = ["assigned", "at_store"];
const FREE = ["unassigned", "offering"];

/** Lists the actions on the delivery. One that has failed or lacks a courier comes first. */
const carryingOf = ({ order, onDone }: Done): Act[] => {
  const { delivery_id: deliveryId, delivery_state: state, order_id: orderId } = order;
  if (!(deliveryId && state)) return [];
  const has = (test: (kind: string) => boolean) =>
    overview().value?.needs.some((it) => it.order_id === orderId && test(it.kind));
  const rescue = (text: string, first?: "unassign"): Act => ({
    text,
    sheet: <Later page="Rescue" {...{ deliveryId, orderId, first, onDone }} />,
    isMain: has((kind) => kind === "courier_missing" || STUCK.includes(kind)),
  });
  if (TAKEN.includes(state)) return [rescue(t("unassign"), "unassign")];
  if (FREE.includes(state)) return [rescue(t("find_courier"))];
  if (!canBeDirected(state)) return [];
  const sheet = <DirectDeed {...{ deliveryId, orderId, state, onDone }} />;
  const isMain = state === "failed" || has((kind) => kind === "pin_locked");
  return [{ text: t("decide"), sheet, isMain }, rescue(t("rescue"))];
};

/** Lists what can be done now. Of those that could be the main action, the first one is. */
const actsOf = (props: Done): Act[] => {
  const { order, onDone } = props;
  const { order_id, restaurant_id, account_id: customer, state, kind } = order;
  const next = nextOf(state, order.fulfilment);
  const about = t("order_title", { number: order.number });
  const all: (Act | false)[] = [
    ...carryingOf(props),
    ...changesOf(order).map((change) => ({
      text: change.title,
      sheet: <ChangeDeed {...change} onDone={onDone} />,
      isMain: change.isWaiting,
    })),
    next.length > 0 && {
      text: t("answer"),
      sheet: <AnswerDeed orderId={order_id} restaurantId={restaurant_id} {...{ next, onDone }} />,
      isMain: state === "placed" || Boolean(order.unanswered_at),
    },
    !isOver(order) && {
      text: fix("change_order"),
      sheet: <ChangeSheet order={order} onChange={onDone} onClose={closeOver} />,
      isMain: true,
    },
    (refundable(order).amount > 0 || tipsLeft(order).length > 0 || refillsVoucher(order)) && {
      text: t("refund"),
      sheet: <RefundDeed {...props} />,
      isMain: true,
    },
    typeof customer === "string" &&
      !kind?.entered_by && {
        text: steer("voucher"),
        sheet: <VoucherDeed id={customer} orderId={order_id} {...{ about, onDone }} />,
        isMain: true,
      },
    (order.delivery_state === "delivered" ||
      (state === "completed" && kind?.delivered_by === "restaurant")) && {
      text: steer("wrong_delivered"),
      sheet: <DeliveredDeed {...props} />,
    },
    canBeCancelled(order) && {
      text: t("cancel_order"),
      sheet: <CancelDeed {...props} />,
      isBad: true,
    },
  ];
  return all.filter((it) => it !== false);
};

export const Acts = (props: Done) => {
  if (!mayJudge("support", props.order)) return null;
  const all = actsOf(props);
  const main = all.find((it) => it.isMain);
  const others = all.filter((it) => it !== main);
  return (
    <>
      {main && (
        <Button kind="main" saves={false} onPress={() => openOver(main.sheet)}>
          {main.text}
        </Button>
      )}
      {others.length > 0 && (
        <MoreMenu>
          {props.order.kind?.source === "phone" && <CashButton {...props} />}
          {others.map(({ text, sheet, isBad }) => (
            <Button key={text} kind={isBad ? "bad" : "plain"} onPress={() => openOver(sheet)}>
              {text}
            </Button>
          ))}
        </MoreMenu>
      )}
    </>
  );
};
