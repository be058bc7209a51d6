/**
 * Payments without a final answer of the gateway, and a comparison with all payments of the
 * gateway.
 */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { ago, money } from "../../core/format.ts";
import type { Attempt, ReconcileReport } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { PaymentSheet } from "../order/payment.tsx";
import { pageOf } from "../pages.ts";
import { Facts } from "../parts/facts.tsx";
import { Later } from "../parts/later.tsx";
import { Tabled } from "../parts/listed.tsx";
import { openOver } from "../parts/over.ts";
import { useRows } from "../parts/rows.ts";
import { said } from "../parts/said.ts";
import { shortOf } from "../parts/short.ts";
import { may } from "../rights.ts";

export const Unsettled = () => {
  const rows = useRows<Attempt>("unsettled", () => call("GET /v1/admin/payments/unsettled"));
  return (
    <div class="stack">
      <Later quiet page="Differences" />
      <Compare onDone={() => rows.again()} />
      <Tabled
        label={t("unsettled")}
        of={rows}
        empty={{ icon: "check", title: t("all_settled"), text: t("all_settled_more") }}
        keyOf={({ payment_id }) => payment_id}
        columns={[
          {
            text: t("order"),
            width: "5rem",
            show: ({ order_id: id }) => <a href={pageOf(id)}>{shortOf(id)}</a>,
          },
          { text: t("state"), width: 1.5, show: ({ state }) => say("payment", state) },
          { text: t("since_when"), show: ({ created_at: at }) => ago(at) },
          { text: t("amount"), number: true, show: ({ amount }) => money(amount) },
          {
            text: t("look"),
            acts: true,
            show: ({ payment_id: id }) => (
              <Button onPress={() => openOver(<PaymentSheet id={id} />)}>{t("look")}</Button>
            ),
          },
        ]}
      />
    </div>
  );
};

/** Button for the comparison. Auditors see the differences, and others can also correct them. */
const Compare = ({ onDone }: { onDone: () => unknown }) => {
  const report = useSignal<ReconcileReport | string | undefined>(undefined);
  const compare = async (dry_run: boolean) => {
    try {
      report.value = await call("POST /v1/admin/payments/reconcile", { body: { dry_run } });
      if (!dry_run) await onDone();
    } catch (error) {
      report.value = said(error);
    }
  };
  const { value } = report;
  return (
    <section class="card stack">
      <div class="side wrap">
        <p class="grow">{t("compare_what")}</p>
        <Button onPress={() => compare(true)}>{t("compare")}</Button>
        {may("support") &&
          typeof value === "object" &&
          value.repaired.length + value.differences.length > 0 && (
            <Button onPress={() => compare(false)}>{t("repair")}</Button>
          )}
      </div>
      <div role="status">
        {typeof value === "string" && <p class="problem">{value}</p>}
        {typeof value === "object" && (
          <Facts
            of={[
              [t("checked"), value.checked],
              [t("missed"), value.repaired.length],
              ...value.differences.map((one): [string, string] => [
                `${say("differs", one.kind)} ${one.gateway_ref}`,
                t("differs", { ours: one.ours, theirs: one.theirs }),
              ]),
            ]}
          />
        )}
      </div>
    </section>
  );
};
