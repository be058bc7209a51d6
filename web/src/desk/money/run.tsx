/** Page of a payout run: the steps that are left, and its payouts. */

import { useRef } from "preact/hooks";
import { isRefused } from "../../core/api/call-error.ts";
import { answer, call } from "../../core/api/nodes.ts";
import { drawKey } from "../../core/api/requests.ts";
import { contentOf } from "../../core/api/store.ts";
import { date, inCurrency, money, time } from "../../core/format.ts";
import type { PayoutShown, RunView } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-money/index.ts";
import { t as ways } from "../../core/texts/desk-paying/index.ts";
import { t as payoutText } from "../../core/texts/payouts/index.ts";
import { t as periodText } from "../../core/texts/periods/index.ts";
import { calendar } from "../../core/time/periods.ts";
import { Download } from "../../screens/money/download.tsx";
import { saveFile } from "../../screens/save.tsx";
import { Shown } from "../../screens/shown.tsx";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { Deed } from "../parts/deed.tsx";
import { useTold } from "../parts/live.ts";
import { openOver } from "../parts/over.ts";
import { said } from "../parts/said.ts";
import { shortOf } from "../parts/short.ts";
import { Table } from "../parts/table.tsx";
import { may } from "../rights.ts";
import { FailDeed, isManual, isOpen, payoutColumns } from "./payout.tsx";
import "./run.css";

type Shows = { of: RunView; onChange: () => unknown };

const sumOf = (payouts: PayoutShown[]) =>
  money(inCurrency(payouts.reduce((sum, { amount }) => sum + amount.amount, 0)));
const fileOf = ({ through, run_id }: RunView) => `payouts-${through}-${shortOf(run_id)}`;

export const RunState = ({ of: { open, failed, count } }: { of: RunView }) => (
  <>
    {open > 0 && <Badge kind="warm">{t("open", { count: open })}</Badge>}
    {open === 0 && failed < count && <Badge kind="good">{payoutText("paid")}</Badge>}
    {failed > 0 && (
      <>
        {" "}
        <Badge kind="bad">{t("some_failed", { count: failed })}</Badge>
      </>
    )}
  </>
);

export const RunPage = ({ id }: { id: string }) => {
  const name = `run/${id}`;
  const read = () => answer("GET /v1/admin/payout-runs/{id}", { path: { id } });
  const again = () => contentOf<RunView>(name).refresh(read);
  useTold({ types: ["payout."] }, again);
  return (
    <Shown<RunView> name={name} read={read}>
      {(run) => <Run of={run} onChange={again} />}
    </Shown>
  );
};

export const Run = ({ of, onChange }: Shows) => {
  const path = { id: of.run_id };
  const cancellable = of.payouts.filter(
    (it) => it.state === "refused" || isWaiting(it) || (!of.is_released && isOpen(it)),
  );
  const cancel = () =>
    openOver(
      <FailDeed
        title={t("cancel_run")}
        amount={sumOf(cancellable)}
        send={(body) => call("POST /v1/admin/payout-runs/{id}/cancel", { path, body })}
        onDone={onChange}
      />,
    );
  return (
    <div class="money-page">
      <header class="money-head">
        <div>
          <h2>
            {payoutText("through", { date: calendar(of.through) })} · {money(of.total)}
          </h2>
          <p class="soft">
            <RunState of={of} /> {date(of.made_at)}, {time(of.made_at)}
            {of.reason && " · "}
            <bdi>{of.reason}</bdi>
          </p>
        </div>
        <Download
          name={`${fileOf(of)}.csv`}
          read={() => call("GET /v1/admin/payout-runs/{id}", { path, query: { format: "csv" } })}
        >
          {periodText("csv")}
        </Download>
      </header>
      {of.open > 0 && (!of.is_released || of.is_city_closed) && (
        <p class="money-note" role="status">
          {t(of.is_city_closed ? "run_while_closed" : "not_released")}
        </p>
      )}
      {of.open > 0 && of.follows_restore && !of.is_city_closed && (
        <p class="money-note">{t("follows_restore")}</p>
      )}
      {of.proposed_date && of.execution_date && (
        <p class="money-note">{ways("date_passed", { date: calendar(of.execution_date) })}</p>
      )}
      {of.payouts.some(isWaiting) && <Steps of={of} onChange={onChange} />}
      {of.payouts.some((it) => it.way === "connect" && isOpen(it)) && <p>{t("transfers_open")}</p>}
      <Table
        label={payoutText("payouts")}
        rows={of.payouts}
        keyOf={({ payout_id }) => payout_id}
        columns={payoutColumns(onChange)}
      />
      {may("operator") && (
        <div class="side wrap ends">
          {of.has_file && !of.payouts.some(isWaiting) && !isOutdated(of) && (
            <FileButton of={of} onChange={onChange} />
          )}
          {cancellable.length > 0 && <Button onPress={cancel}>{t("cancel_run")}</Button>}
        </div>
      )}
    </div>
  );
};

/** Whether a payout waits for an operator to mark it as paid. */
const isWaiting = (payout: PayoutShown) => isManual(payout) && isOpen(payout);
const isOutdated = ({ payouts }: RunView) =>
  payouts.some(({ way, state }) => way === "sepa" && state === "failed");

const Steps = ({ of, onChange }: Shows) => {
  const waiting = of.payouts.filter(isWaiting);
  const byHand = waiting.filter(({ way }) => way === "by_hand");
  const maySend = of.is_released || !of.is_city_closed;
  const needsFile = maySend && byHand.length < waiting.length;
  const isFileNext = needsFile && of.downloads === 0;
  const at = of.downloaded_at;
  const markPaid = async () => {
    await call("POST /v1/admin/payout-runs/{id}/paid", { path: { id: of.run_id }, slow: true });
    await onChange();
  };
  const confirm = () =>
    openOver(
      <Deed
        title={t("mark_paid")}
        what={t("paid_what", { amount: sumOf(waiting) })}
        act={t("mark_paid")}
        done={t("booked")}
        onDo={markPaid}
      >
        {isFileNext && <p class="money-note">{t("never_downloaded")}</p>}
      </Deed>,
    );
  return (
    <ol class="card run-steps">
      {needsFile && (
        <li>
          <p>
            {t(isOutdated(of) ? "file_outdated" : "step_file")}
            <span class="soft small money-below">{ways("names")}</span>
            {at && (
              <span class="soft small money-below">
                {t("downloaded", { date: date(at), time: time(at) })}
              </span>
            )}
          </p>
          {may("operator") && !isOutdated(of) && <FileButton of={of} onChange={onChange} />}
        </li>
      )}
      {maySend && byHand.length > 0 && (
        <li>
          <p>{t("step_by_hand", { amount: sumOf(byHand) })}</p>
        </li>
      )}
      <li>
        <p>{t("step_paid")}</p>
        {may("operator") && (
          <Button
            kind={isFileNext ? "plain" : "main"}
            icon="check"
            disabled={!of.is_released && !of.is_city_closed}
            onPress={confirm}
          >
            {t("mark_paid")}
          </Button>
        )}
      </li>
    </ol>
  );
};

const FileButton = ({ of, onChange }: Shows) => {
  // The key stays until the file is there, so that a lost answer is not a second download.
  const first = useRef(drawKey());
  const chosen = useText(of.proposed_date ?? of.execution_date ?? undefined);
  const download = async (key: string, again: boolean) => {
    const asked = {
      path: { id: of.run_id },
      body: { again, execution_date: chosen.value || undefined },
      key,
      slow: true,
    };
    saveFile(`${fileOf(of)}.xml`, await call("POST /v1/admin/payout-runs/{id}/file", asked));
    first.current = drawKey();
    await onChange();
  };
  const press = () =>
    download(first.current, false).catch((error: unknown) => {
      if (!isRefused(error, "file_downloaded")) return toast({ text: said(error), kind: "bad" });
      return openOver(
        <Deed
          bad
          title={t("get_file")}
          what={t("again_what")}
          act={t("again")}
          onDo={(key) => download(key, true)}
        />,
      );
    });
  return (
    <div class="side wrap end">
      {of.open > 0 && of.execution_date && (
        <Field type="date" label={ways("execution")} value={chosen} />
      )}
      <Button
        kind={of.downloads === 0 && of.open > 0 ? "main" : "plain"}
        icon="download"
        disabled={!of.is_released}
        onPress={press}
      >
        {t("get_file")}
      </Button>
    </div>
  );
};
