/** The buttons of Apple Pay and Google Pay, which pay in place of the page's own button. */

import { useEffect, useRef } from "preact/hooks";
import type { Money, PaymentMethodRequest } from "../../core/schema.ts";
import { t } from "../../core/texts/customer-order/index.ts";
import { city } from "../../screens/city.ts";
import { showInvalidField } from "../../ui/forms/invalid.ts";
import type { Wallet } from "./means.tsx";
import { showWallets } from "./stripe.ts";

type DeviceWallets = {
  wallet: Wallet;
  amount: Money;
  onPay: () => Promise<unknown>;
  /** Shows missing input, and returns false if there is any. */
  isComplete?: () => boolean;
};

export const DeviceWallets = ({ wallet, amount, ...steps }: DeviceWallets) => {
  const host = useRef<HTMLDivElement>(null);
  const pay = useRef(steps);
  pay.current = steps;
  const mayOpen = () =>
    !(wallet.device.current || (host.current && showInvalidField(host.current))) &&
    pay.current.isComplete?.() !== false;
  const { public_key: key, methods = [] } = city().value?.payment ?? {};
  const types = methods.filter(({ flow }) => flow === "card").map(({ type }) => type);
  const onCard = async (card: PaymentMethodRequest | string) => {
    if (typeof card === "string") {
      wallet.problem.value = card || t("card_form_missing");
      return;
    }
    wallet.device.current = card;
    await pay.current.onPay().finally(() => {
      wallet.device.current = undefined;
    });
  };
  useEffect(() => {
    if (!(host.current && key)) return;
    // Without Stripe's script, the other ways to pay remain.
    const shown = showWallets(key, host.current, types, amount, onCard, mayOpen).catch(
      () => undefined,
    );
    return () => void shown.then((remove) => remove?.());
  }, [key, types.join(), amount.amount]);
  return types.length > 0 && amount.amount > 0 ? <div key={amount.amount} ref={host} /> : null;
};
