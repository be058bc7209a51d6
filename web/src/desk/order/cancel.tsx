/** Dialog for cancelling an order. It first shows the cost for each party. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { CallError } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import { money } from "../../core/format.ts";
import type { AdminCancelRequest, Bill, Order } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { t as own } from "../../core/texts/desk-order/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { useText } from "../../ui/forms/field.tsx";
import { Choose } from "../parts/choose.tsx";
import { Deed, Explanation } from "../parts/deed.tsx";
import { said } from "../parts/said.ts";
import { FaultChoice, useFault } from "./fault.tsx";

type Why = AdminCancelRequest["reason"];
const REASONS: Why[] = [
  "customer_changed_mind",
  "wrong_address",
  "too_slow",
  "out_of_stock",
  "restaurant_closed",
  "no_courier",
  "undeliverable",
  "duplicate",
  "fraud",
  "operator",
];

/** Reasons for which a very late order can be cancelled after the pick-up. */
const LATE_REASONS: Why[] = ["too_slow", "customer_changed_mind", "wrong_address", "duplicate"];

const OPEN = ["pending", "placed", "accepted", "preparing", "ready"];
/** Checks if cancelling may be possible. On the way to the door, the server's dry run decides. */
export const canBeCancelled = ({ state, delivery_state }: Order): boolean =>
  OPEN.includes(state) || delivery_state === "picked_up";

const isMovedOn = (error: unknown) =>
  error instanceof CallError &&
  error.failure.kind === "refused" &&
  error.failure.problem.code === "order_moved_on";

export const CancelDeed = ({ order, onDone }: { order: Order; onDone: () => unknown }) => {
  const { order_id: id, number } = order;
  const isCarried = order.state === "handed_off";
  const reason = useSignal<Why | undefined>(isCarried ? "too_slow" : undefined);
  const fault = useFault();
  const bill = useSignal<Bill | string | undefined>(undefined);
  const explanation = useText();
  const bearer = typeof bill.value === "object" ? bill.value.fault : undefined;
  const losesPay = bearer === "restaurant" || bearer === "courier";
  const ask = (dry_run: boolean) => {
    const told = losesPay && !dry_run ? explanation.value : undefined;
    const body = { reason: reason.value ?? "operator", fault: fault.value, explanation: told };
    return call("POST /v1/admin/order/{id}/cancel", { path: { id }, query: { dry_run }, body });
  };
  const [why, who] = [reason.value, fault.value];
  useEffect(() => {
    if (!why) return;
    let isOld = false;
    // A dry run returns the bill without cancelling the order.
    void ask(true)
      .then(
        (answer) => answer as unknown as Bill,
        (error) => (isCarried && isMovedOn(error) ? own("cancel_carried") : said(error)),
      )
      .then((answer) => {
        if (!isOld) bill.value = answer;
      });
    return () => {
      isOld = true;
    };
  }, [why, who]);
  return (
    <Deed
      bad
      title={t("cancel_of", { number })}
      act={t("cancel_order")}
      done={t("cancelled")}
      what={<Cost of={bill.value} />}
      waits={!(why && typeof bill.value === "object")}
      onDo={async () => {
        await ask(false);
        await onDone();
      }}
    >
      <Choose
        label={t("reason")}
        value={reason}
        options={(isCarried ? LATE_REASONS : REASONS).map((one) => ({
          value: one,
          text: say("reason", one),
        }))}
      />
      {!isCarried && <FaultChoice value={fault} />}
      {losesPay && <Explanation value={explanation} />}
    </Deed>
  );
};

const Cost = ({ of }: { of: Bill | string | undefined }) => {
  if (of === undefined) return <p>{t("cancel_what")}</p>;
  if (typeof of === "string") return <p class="problem">{of}</p>;
  const { customer_pays: pays, restaurant_paid, courier_paid, callout, fault } = of;
  return (
    <ul>
      <li>{pays.amount > 0 ? t("customer_pays", { amount: money(pays) }) : t("customer_free")}</li>
      <li>{t(restaurant_paid ? "kitchen_paid" : "kitchen_unpaid")}</li>
      {courier_paid && <li>{t("courier_paid")}</li>}
      {callout.amount > 0 && <li>{t("callout", { amount: money(callout) })}</li>}
      {fault && <li>{t("borne_by", { who: say("fault", fault) })}</li>}
    </ul>
  );
};
