/** Dialog for a refund of single dishes, an amount, the fees or a tip. */

import { type Signal, useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { voucherShare } from "../../core/food/refunds.ts";
import { money } from "../../core/format.ts";
import type { Order, ReceiptLine } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { amountOf } from "../../core/typed-number.ts";
import { typedOf } from "../../screens/number.ts";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Stepper } from "../../ui/forms/stepper.tsx";
import { Deed, Explanation, Reason } from "../parts/deed.tsx";
import { FaultChoice, useFault } from "./fault.tsx";
import { feesLeft, refillsVoucher, refundable, tipsLeft, worthOf } from "./worth.ts";

/** Fees and tips that can be refunded on their own, each with its part of the request. */
const extrasOf = (order: Order) =>
  [
    { value: "fees", text: t("by_fees"), left: feesLeft(order), what: { fees: true } },
    ...tipsLeft(order).map(({ id, left }) => ({
      value: id,
      text: `${t("tip")} ${money(left)}`,
      left,
      what: { tip: id },
    })),
  ].filter(({ left }) => left.amount > 0);

export const RefundDeed = ({ order, onDone }: { order: Order; onDone: () => unknown }) => {
  const { receipt, order_id: id, number } = order;
  const by = useSignal("lines");
  const counts = useSignal<Record<number, number>>({});
  const typed = useText();
  const fault = useFault();
  const reason = useText();
  const explanation = useText();

  const extras = extrasOf(order);
  const extra = extras.find(({ value }) => value === by.value);
  const isTip = extra && "tip" in extra.what;
  const most = extra?.left ?? refundable(order);
  const lines = Object.entries(counts.value)
    .filter(([, quantity]) => quantity > 0)
    .map(([line, quantity]) => ({ line: Number(line), quantity }));
  const isByLines = by.value === "lines";
  const amount = isByLines
    ? worthOf(receipt, lines)
    : (amountOf(typed.value, most.currency) ?? { ...most, amount: 0 });
  const isTooMuch = amount.amount > most.amount;
  const isAsked = refillsVoucher(order) && !extra && (isByLines || amount.amount > 0);
  const share = isAsked ? voucherShare(order, isByLines ? lines : amount.amount) : 0;
  const refills = share > 0;
  const who = isTip ? "customer" : fault.value;

  const isCash = order.payment_state.startsWith("cash_") && !isTip && !(refills && !amount.amount);

  const give = async (key: string) => {
    const what = isByLines ? { lines } : { ...extra?.what, amount: amount.amount };
    const body = {
      ...what,
      fault: who ?? "platform",
      reason: reason.value,
      explanation: explanation.value || undefined,
    };
    await call("POST /v1/admin/order/{id}/refund", { path: { id }, body, key });
    await onDone();
  };
  return (
    <Deed
      title={t("refund_of", { number })}
      act={amount.amount > 0 ? t("refund_amount", { amount: money(amount) }) : t("refund")}
      done={t(isCash ? "refund_cash_done" : "refund_done")}
      waits={(amount.amount === 0 && !refills) || isTooMuch || !who || !reason.value.trim()}
      what={t(isCash ? "refund_cash_what" : "refund_what", { most: money(most) })}
      onDo={give}
    >
      <OneOf
        chips
        bare
        label={t("refund")}
        value={by.value}
        options={[
          { value: "lines", text: t("by_lines") },
          { value: "amount", text: t("by_amount") },
          ...extras,
        ]}
        onChange={(value) => {
          by.value = value;
          const left = extras.find((one) => one.value === value)?.left;
          typed.value = typedOf(left?.amount, "money", most.currency);
        }}
      />
      {isByLines ? (
        <Lines of={receipt.lines} counts={counts} />
      ) : (
        <Field label={t("amount")} value={typed} inputMode="decimal" />
      )}
      {refills && <p>{t("voucher_share", { amount: money({ ...most, amount: share }) })}</p>}
      {isTooMuch && <p class="problem">{t("at_most", { amount: money(most) })}</p>}
      {isTip ? <p>{t("tip_back")}</p> : <FaultChoice value={fault} />}
      <Reason value={reason} />
      {(who === "courier" || who === "restaurant") && <Explanation value={explanation} />}
    </Deed>
  );
};

type Counts = Signal<Record<number, number>>;

/** Fields for the number of each dish. The refund is calculated from the receipt. */
const Lines = ({ of, counts }: { of: ReceiptLine[]; counts: Counts }) => (
  <ul class="rows">
    {of.map(({ title, quantity }, at) => (
      <li key={`${at}${title}`} class="side">
        <span class="grow">
          {quantity} × <bdi>{title}</bdi>
        </span>
        <Stepper
          name={title}
          value={counts.value[at] ?? 0}
          most={quantity}
          onChange={(value) => {
            counts.value = { ...counts.value, [at]: value };
          }}
        />
      </li>
    ))}
  </ul>
);
