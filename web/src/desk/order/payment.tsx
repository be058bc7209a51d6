/** Compares the data about a payment in the city and at the payment gateway. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { answer, call } from "../../core/api/nodes.ts";
import { money } from "../../core/format.ts";
import type { PaymentCase } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { t as own } from "../../core/texts/desk-order/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { Shown } from "../../screens/shown.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { Facts } from "../parts/facts.tsx";
import { closeOver } from "../parts/over.ts";
import { said } from "../parts/said.ts";
import { may } from "../rights.ts";

export const PaymentSheet = ({ id }: { id: string }) => (
  <Sheet title={t("payment")} onClose={closeOver}>
    <Shown<PaymentCase>
      name={`payment/${id}`}
      read={() => answer("GET /v1/admin/payments/{id}", { path: { id } })}
    >
      {(found) => <Sides of={found} />}
    </Shown>
    {may("support") && <AskAgain id={id} />}
  </Sheet>
);

/** Translated sentence that unfolds to the technical text of the server. */
const Report = ({ title, text }: { title: string; text: string }) => (
  <details>
    <summary>{title}</summary>
    <code lang="en">{text}</code>
  </details>
);

const Sides = ({ of: { ours, theirs, silence } }: { of: PaymentCase }) => (
  <>
    <h3>{t("ours")}</h3>
    <Facts
      of={[
        [t("state"), say("payment", ours.state)],
        [t("amount"), money(ours.amount)],
        [t("taken"), money(ours.to_capture)],
        [t("given_back"), money(ours.refunded)],
        [t("id"), <code key="id">{ours.payment_id}</code>],
      ]}
    />
    <h3>{t("theirs")}</h3>
    {theirs.length === 0 &&
      (silence ? (
        <Report title={own("gateway_silent")} text={silence} />
      ) : (
        <p class="soft">{t("no_gateway")}</p>
      ))}
    {theirs.map((view) => (
      <Facts
        key={view.gateway_ref}
        of={[
          [t("state"), say("payment", view.state)],
          [t("amount"), money(view.amount)],
          [t("taken"), money(view.captured)],
          [t("given_back"), money(view.refunded)],
          [t("disputed"), view.disputed && money(view.disputed)],
          [t("id"), <code key="id">{view.gateway_ref}</code>],
        ]}
      />
    ))}
  </>
);

/**
 * Button that asks the gateway for the state of an open payment now, and not at the next regular
 * check.
 */
const AskAgain = ({ id }: { id: string }) => {
  const heard = useSignal<ComponentChildren>(undefined);
  useEffect(() => {
    heard.value = undefined;
  }, [id]);
  const ask = async () => {
    try {
      const { asked } = await call("POST /v1/admin/payments/{id}/retry", { path: { id } });
      heard.value =
        asked.length > 0 ? (
          <Report title={own("gateway_asked")} text={asked.join("; ")} />
        ) : (
          t("nothing_open")
        );
    } catch (error) {
      heard.value = said(error);
    }
  };
  return (
    <div class="side wrap">
      <Button onPress={ask}>{t("ask_gateway")}</Button>
      <div role="status">{heard.value}</div>
    </div>
  );
};
