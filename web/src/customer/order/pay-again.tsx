/**
 * Page for a payment that the bank has rejected or that needs a confirmation. The customer can use
 * another card, and the order continues.
 */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { isRefused } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { drawKey } from "../../core/api/requests.ts";
import { money } from "../../core/format.ts";
import type { Order, PaymentShown } from "../../core/schema.ts";
import { t as checkoutText } from "../../core/texts/checkout/index.ts";
import { t } from "../../core/texts/customer-order/index.ts";
import { t as paying } from "../../core/texts/paying/index.ts";
import { ConfirmContact } from "../../screens/applicant.tsx";
import { city, loadCity } from "../../screens/city.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Icon } from "../../ui/icon.tsx";
import { paymentOf, saveWhenPaid } from "../pay/cards.ts";
import { DeviceWallets } from "../pay/device-wallets.tsx";
import { ToBank } from "../pay/local.tsx";
import { hasNoWay, useWallet, Ways } from "../pay/means.tsx";
import { confirmPayment, isConfirmedHere } from "../pay/stripe.ts";
import { isUsedUp } from "./order-state.ts";

type PayAgain = {
  order: Order;
  payment: PaymentShown | undefined;
  onChange: () => Promise<void>;
};

export const PayAgain = ({ order, payment, onChange }: PayAgain) => {
  if (!payment) return null;
  return (
    <Unpaid payment={payment} onChange={onChange}>
      <AnotherCard order={order} payment={payment} onChange={onChange} />
    </Unpaid>
  );
};

type Unpaid = Omit<PayAgain, "order"> & { children: ComponentChildren };

/** Shows the next step of a pending order: the confirmation, or the form for another attempt. */
export const Unpaid = ({ payment, onChange, children }: Unpaid) => {
  const changes = useSignal(false);
  if (!payment || isUsedUp(payment.state)) return children;
  if (payment.state !== "action_required") return null;
  return (
    <>
      {payment.action_url && <Confirm of={payment} hint={t("confirm_hint")} onChange={onChange} />}
      {changes.value && payment.at_once && <p class="strong">{paying("twice")}</p>}
      {changes.value ? (
        children
      ) : (
        <Button
          wide
          onPress={() => {
            changes.value = true;
          }}
        >
          {paying("other_way")}
        </Button>
      )}
    </>
  );
};

type Confirm = {
  of: PaymentShown;
  /** True if this page must stay open while the customer is at the bank. */
  stays?: boolean;
  hint: string;
  /** Whether Stripe's form waits for the button, because another one may be open. */
  waits?: boolean;
  onChange: () => Promise<void>;
};

/** Explains why the bank has declined a payment. */
export const declineOf = ({ decline, method_name: name }: PaymentShown): string =>
  name
    ? paying("not_completed", { name })
    : (t.find(`decline_${decline}`) ?? t("decline_card_declined"));

/** Confirmation of the payment, on the bank's page or in a form of Stripe that opens by itself. */
export const Confirm = ({ of, stays, hint, waits = false, onChange }: Confirm) => {
  const url = of.action_url ?? "";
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
      ) : of.method_name ? (
        <ToBank of={of} stays={stays} />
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
  const isFailed = payment.state === "failed";
  const title = t(isFailed && !payment.method_name ? "declined_title" : "pay_with");
  return (
    <section class="card stack attention" aria-label={title}>
      {" "}
      <h2>{title}</h2>
      {isFailed && <p>{declineOf(payment)}</p>}
      <DeviceWallets wallet={wallet} amount={payment.amount} onPay={pay} />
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
