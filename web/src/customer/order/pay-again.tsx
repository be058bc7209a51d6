/**
 * Page for a payment that the bank has rejected or that needs a confirmation. The customer can use
 * another card, and the order continues.
 */

import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { isRefused } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { drawKey } from "../../core/api/requests.ts";
import { money } from "../../core/format.ts";
import type { Order, PaymentShown } from "../../core/schema.ts";
import { t as checkoutText } from "../../core/texts/checkout/index.ts";
import { t } from "../../core/texts/customer-order/index.ts";
import { ConfirmContact } from "../../screens/applicant.tsx";
import { city, loadCity } from "../../screens/city.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Icon } from "../../ui/icon.tsx";
import { paymentOf, saveWhenPaid } from "../pay/cards.ts";
import { hasNoWay, useWallet, Ways } from "../pay/means.tsx";
import { confirmPayment, isConfirmedHere } from "../pay/stripe.ts";

type PayAgain = {
  order: Order;
  payment: PaymentShown | undefined;
  onChange: () => Promise<void>;
};

export const PayAgain = ({ order, payment, onChange }: PayAgain) => {
  if (payment?.state === "action_required" && payment.action_url) {
    return <Confirm url={payment.action_url} hint={t("confirm_hint")} onChange={onChange} />;
  }
  if (payment?.state !== "failed") return null;
  return <AnotherCard order={order} payment={payment} onChange={onChange} />;
};

type Confirm = {
  url: string;
  hint: string;
  /** Whether Stripe's form waits for the button, because another one may be open. */
  waits?: boolean;
  onChange: () => Promise<void>;
};

/** Explains why the bank has declined a payment. */
export const declineOf = ({ decline }: PaymentShown): string =>
  t.find(`decline_${decline}`) ?? t("decline_card_declined");

/** Confirmation of the payment, on the bank's page or in a form of Stripe that opens by itself. */
export const Confirm = ({ url, hint, waits = false, onChange }: Confirm) => {
  const problem = useSignal<string | undefined>();
  const isBegun = useRef(waits);
  const isHere = isConfirmedHere(url);
  const confirm = async () => {
    const key = city().value?.payment.public_key ?? "";
    problem.value = undefined;
    problem.value = await confirmPayment(key, url).catch(() => t("card_form_missing"));
    await onChange();
  };
  useEffect(() => {
    if (!isHere || isBegun.current) return;
    isBegun.current = true;
    void confirm();
  }, [isHere]);
  return (
    <section class="card stack attention" aria-label={t("confirm_title")}>
      <h2>{t("confirm_title")}</h2>
      <p class="soft">{hint}</p>
      {problem.value && (
        <p class="problem" role="alert">
          <Icon name="alert" />
          {problem.value}
        </p>
      )}
      {isHere ? (
        <Button kind="main" wide onPress={confirm}>
          {t("confirm")}
        </Button>
      ) : (
        // The bank's page opens in a new tab. This page continues when the bank has answered.
        <a class="button main wide" href={url} target="_blank" rel="noopener">
          <Icon name="lock" />
          {t("confirm")}
        </a>
      )}
    </section>
  );
};

const AnotherCard = ({ order, payment, onChange }: PayAgain & { payment: PaymentShown }) => {
  const wallet = useWallet({ cash: !order.contactless, named: true });
  const problem = useSignal<string | undefined>();
  const needsCode = useSignal(false);
  /** The key stays the same until the payment has an answer, so that it is not sent twice. */
  const key = useRef(drawKey());
  const pay = async () => {
    const means = await wallet.ready();
    const body = means && paymentOf(means);
    if (!(means && body)) return;
    problem.value = undefined;
    // This is stored before the request, because the event with the bank's answer can arrive before
    // the answer to the request.
    saveWhenPaid(order.order_id, means.kind === "new" && means.keep ? means.card : undefined);
    try {
      const path = { order_id: order.order_id };
      await call("POST /v1/order/{order_id}/payment", {
        path,
        body: { payment: body },
        key: key.current,
      });
      key.current = drawKey();
      await onChange();
    } catch (error) {
      needsCode.value = isRefused(error, "cash_limit");
      const isOff = isRefused(error, "method_off");
      problem.value = isOff ? checkoutText("method_off") : explain(error).text;
      if (isOff) await loadCity();
      await onChange();
    }
  };
  return (
    <section class="card stack attention" aria-label={t("declined_title")}>
      <h2>{t("declined_title")}</h2>
      <p>{declineOf(payment)}</p>
      <Ways wallet={wallet} />
      {problem.value && (
        <p class="problem" role="alert">
          <Icon name="alert" />
          {problem.value}
        </p>
      )}
      {needsCode.value && <ConfirmContact />}
      <Button kind="main" large wide disabled={hasNoWay(wallet)} onPress={pay}>
        {t("pay_amount", { amount: money(payment.amount) })}
      </Button>
    </section>
  );
};
