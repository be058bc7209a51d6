/** Page for paying out: unfinished runs, the next run, the company's account and earlier runs. */

import { call } from "../../core/api/nodes.ts";
import { count, date, money } from "../../core/format.ts";
import type { PayoutAccount, RunView } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-money/index.ts";
import { t as payoutText } from "../../core/texts/payouts/index.ts";
import { calendar } from "../../core/time/periods.ts";
import { BankCard } from "../../screens/money/bank-account.tsx";
import { Shown } from "../../screens/shown.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { pages } from "../pages.ts";
import { Tabled } from "../parts/listed.tsx";
import { useTold } from "../parts/live.ts";
import { useRows } from "../parts/rows.ts";
import { may } from "../rights.ts";
import { accountOf } from "./accounts.ts";
import { NextRun } from "./preview.tsx";
import { RunState } from "./run.tsx";

const pageOf = ({ run_id: id }: RunView) => pages.to("run", { id });
const periodOf = ({ through }: RunView) =>
  payoutText("through", { date: calendar(through, "weekday") });

export const PayoutsPage = () => {
  const runs = useRows<RunView>("runs", (cursor) =>
    call("GET /v1/admin/payout-runs", { query: { cursor } }),
  );
  useTold({ types: ["payout."] }, () => runs.again());
  const unfinished = (runs.all ?? []).filter(({ open }) => open > 0);
  const company = accountOf("company");
  return (
    <div class="money-page">
      {unfinished.length > 0 && (
        <Rows>
          {unfinished.map((run) => (
            <Row
              key={run.run_id}
              href={pageOf(run)}
              picture={<Icon name="alert" />}
              title={t("unfinished")}
              detail={`${periodOf(run)} · ${money(run.total)} · ${t("open", { count: run.open })}`}
            />
          ))}
        </Rows>
      )}
      <NextRun />
      <div class="cards">
        <Shown<PayoutAccount> name={company.name} read={company.read}>
          {(account) => (
            <BankCard
              of={account}
              title={t("company_account")}
              save={may("operator") ? company.save : undefined}
            />
          )}
        </Shown>
      </div>
      <h2>{t("runs")}</h2>
      <Tabled
        label={t("runs")}
        of={runs}
        keyOf={({ run_id }) => run_id}
        href={pageOf}
        empty={{ icon: "card", title: t("no_runs") }}
        columns={[
          { text: t("run"), width: 2, show: periodOf },
          { text: t("made"), width: 1.3, show: ({ made_at }) => date(made_at) },
          { text: t("reference"), width: 1.5, show: ({ reason }) => reason && <bdi>{reason}</bdi> },
          { text: t("state"), width: 1.2, show: (run) => <RunState of={run} /> },
          { text: payoutText("payouts"), number: true, show: (run) => count(run.count) },
          { text: t("amount"), number: true, show: ({ total }) => <b>{money(total)}</b> },
        ]}
      />
    </div>
  );
};
