/** Local methods: the details that they need, and the way to their bank. */

import type { Signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { inCity } from "../../core/cities.ts";
import { small } from "../../core/device/device.ts";
import { money } from "../../core/format.ts";
import { me } from "../../core/login/session.ts";
import type { Order, PayerDetails, Payment, PaymentShown, WayToPay } from "../../core/schema.ts";
import { t as paying } from "../../core/texts/paying/index.ts";
import { city } from "../../screens/city.ts";
import { Field } from "../../ui/forms/field.tsx";
import { Icon } from "../../ui/icon.tsx";

/** Name under which the page that a customer has left for their bank is stored. */
export const BACK = "way-back";
export type WayBack = { payment_id: string; page: string };

/** Time after a press in which the bank's page opens by itself. */
const LEAVES_MS = 30_000;
const FIELDS = {
  name: { valid: /.{3}/, look: { autocomplete: "name" } },
  email: { valid: /.@.+\../, look: { autocomplete: "email", inputMode: "email" } },
  phone: { valid: /(\d\D*){7}/, look: { autocomplete: "tel", inputMode: "tel" } },
  code: { valid: /^(\d\s*){6}$/, look: { autocomplete: "off", inputMode: "numeric" } },
} as const;

/** It is only in memory, so "Back" from the bank does not lead there again. */
let leavesUntil = 0;

export const localMethods = (): WayToPay[] =>
  (city().value?.payment.methods ?? []).filter(({ flow }) => flow === "hold" || flow === "at_once");

const withKnown = (typed: PayerDetails): PayerDetails => ({
  name: me.value?.name,
  phone: me.value?.phone,
  ...typed,
});

/** Returns the payment for a request, or a text about the field that is wrong. */
export const localPayment = ({ type, needs }: WayToPay, typed: PayerDetails): Payment | string => {
  const payer = Object.fromEntries(
    needs.map((field) => [field, withKnown(typed)[field]?.trim() ?? ""]),
  );
  const wrong = needs.find((field) => !FIELDS[field].valid.test(payer[field] ?? ""));
  if (wrong) return paying("check", { field: paying(`payer_${wrong}`) });
  leavesUntil = performance.now() + LEAVES_MS;
  return { method: "wallet", type, payer, return_url: location.origin + inCity("/app/paid") };
};

export const PayerFields = ({ of, typed }: { of: WayToPay; typed: Signal<PayerDetails> }) => (
  <>
    {of.needs.map((field) => (
      <Field
        key={field}
        label={paying(`payer_${field}`)}
        {...FIELDS[field].look}
        value={{
          get value() {
            return withKnown(typed.value)[field] ?? "";
          },
          set value(text: string) {
            typed.value = { ...typed.value, [field]: text };
          },
        }}
      />
    ))}
  </>
);

/** Leads to the bank. With `stays` this page must stay open, so the bank gets another one. */
export const ToBank = ({
  of: { action_url: url, method_name: name, payment_id },
  stays,
}: {
  of: PaymentShown;
  stays?: boolean;
}) => {
  const page = url?.startsWith("http") ? url : undefined;
  useEffect(() => {
    const leaves = performance.now() < leavesUntil;
    leavesUntil = 0;
    if (stays || !page) return;
    small.write(BACK, { payment_id, page: location.pathname + location.search } satisfies WayBack);
    if (leaves) location.assign(page);
  }, [page]);
  if (!page) return <p class="strong">{paying("in_bank_app")}</p>;
  return (
    <>
      <a
        class="button main wide"
        href={page}
        target={stays ? "_blank" : undefined}
        rel="noopener noreferrer"
      >
        <Icon name="lock" />
        {paying("go_on", { name: name ?? "" })}
      </a>
      {!stays && <p class="soft small">{paying("paid_already")}</p>}
    </>
  );
};

/** Tells of money that was taken at once, and goes back by itself. */
export const Returned = ({ order }: { order: Order }) => (
  <>
    {order.payments?.map(
      ({ payment_id, unowed, method_name: name }) =>
        unowed &&
        name && (
          <p key={payment_id} class="card" role="status">
            {paying("unowed", { amount: money(unowed), name })}
          </p>
        ),
    )}
  </>
);
