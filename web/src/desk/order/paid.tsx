/** Price of an order line by line, with payments and refunds. */

import { list, money, time } from "../../core/format.ts";
import type { Order, Receipt as Priced_, ReceiptLine } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { t as orderText } from "../../core/texts/desk-order/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Receipt } from "../../ui/money.tsx";
import { Later } from "../parts/later.tsx";
import { openOver } from "../parts/over.ts";
import { mayJudge } from "../rights.ts";
import { PaymentSheet } from "./payment.tsx";

const optionsOf = ({ options, note }: ReceiptLine): string =>
  [...options.map(({ title, quantity }) => (quantity > 1 ? `${quantity} × ${title}` : title)), note]
    .filter(Boolean)
    .join(" · ");

/** Fees of an order. Those of 0 are left out. */
const feesOf = (receipt: Priced_) => {
  const { discount, delivery_discount: way, coupon, ...fees } = receipt;
  const less = { ...discount, amount: -(discount.amount + way.amount) };
  return [
    { text: t("delivery_fee"), amount: fees.delivery_fee },
    { text: t("service_fee"), amount: fees.service_fee },
    { text: t("small_fee"), amount: fees.small_order_fee },
    { text: t("bag"), amount: fees.bag_fee },
    { text: t("coupon"), amount: coupon ? less : { ...discount, amount: 0 } },
    { text: t("tax"), amount: fees.tax_added },
    { text: t("tip"), amount: fees.tip },
  ].filter(({ amount }) => amount.amount !== 0);
};

export const Priced = ({ order: { receipt, note, allergies = [] } }: { order: Order }) => (
  <section class="card stack">
    <h2>{t("receipt")}</h2>
    {allergies.length > 0 && (
      <p class="problem">
        {orderText("allergies", {
          names: list(allergies.map((one) => orderText.find(`allergen_${one}`) ?? one)),
        })}
      </p>
    )}
    {note && (
      <p class="note">
        <bdi>{note}</bdi>
      </p>
    )}
    <Receipt
      lines={[
        ...receipt.lines.map((line) => ({
          text: (
            <>
              {line.quantity} × <bdi>{line.title}</bdi>
            </>
          ),
          detail: optionsOf(line) || undefined,
          amount: line.total,
        })),
        ...feesOf(receipt),
        { text: t("total"), amount: receipt.total, total: true },
      ]}
    />
  </section>
);

const BAD = ["failed", "disputed", "lost"];

export const Paid = ({ order, onChange }: { order: Order; onChange: () => unknown }) => {
  const { payments = [], refunds = [], payment_state: state } = order;
  return (
    <section class="card stack">
      <h2>{t("payment")}</h2>
      {order.bill && order.state !== "completed" && (
        <p class="strong">{t("customer_pays", { amount: money(order.bill.customer_pays) })}</p>
      )}
      {payments.length === 0 && <p>{say("payment", state)}</p>}
      <ul class="stack">
        {payments.map(({ payment_id: id, amount, state: how, decline, tip_for: tip }) => (
          <li key={id} class="side wrap">
            <span class="grow">
              <b class="number">{money(amount)}</b> {tip && say("tip", tip)}{" "}
              <Badge kind={BAD.includes(how) ? "bad" : "plain"}>{say("payment", how)}</Badge>
              {decline && <small class="soft"> {say("decline", decline)}</small>}
            </span>
            <Button kind="quiet" onPress={() => openOver(<PaymentSheet id={id} />)}>
              {t("look")}
            </Button>
          </li>
        ))}
        {refunds.map(
          ({
            refund_id: id,
            amount,
            state: how,
            fault,
            tip,
            made_at: at,
            owed,
            to_voucher: share,
          }) => (
            <li key={id}>
              <b class="number">−{money(amount)}</b>{" "}
              <Badge kind={owed ? "warm" : how === "failed" ? "bad" : "good"}>
                {owed ? t("refund_is_owed") : say("refund", how)}
              </Badge>{" "}
              <small class="soft">
                {time(at)} ·{" "}
                {tip?.amount === amount.amount
                  ? t("tip")
                  : t("borne_by", { who: say("fault", fault) })}
                {share && ` · ${t("to_voucher", { amount: money(share) })}`}
              </small>
              {owed && mayJudge("support", order) && (
                <p>
                  <Later
                    page="OwedButton"
                    of={{ refund_id: id, amount }}
                    number={order.number}
                    onDone={onChange}
                  />
                </p>
              )}
            </li>
          ),
        )}
      </ul>
    </section>
  );
};
