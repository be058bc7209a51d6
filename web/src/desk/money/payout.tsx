/** Columns for payouts, and what operators can do about one of them. */

import { call } from "../../core/api/nodes.ts";
import { money } from "../../core/format.ts";
import type { FailureRequest, PayoutShown } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-money/index.ts";
import { PayoutSheet, PayoutState, wayOf } from "../../screens/money/payouts.tsx";
import { Button, ButtonLink } from "../../ui/forms/button.tsx";
import { useText } from "../../ui/forms/field.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { pageOf, pages } from "../pages.ts";
import { Deed, Reason } from "../parts/deed.tsx";
import { closeOver, openOver } from "../parts/over.ts";
import { said } from "../parts/said.ts";
import type { Column } from "../parts/table.tsx";
import { may, mayJudge } from "../rights.ts";

export const isOpen = ({ state }: PayoutShown) => state === "in_transit" || state === "refused";
/** Whether only an operator can tell that a payout was made. */
export const isManual = ({ way }: PayoutShown) => way === "sepa" || way === "by_hand";

const CAUSES = ["balance_insufficient", "unknown_transfer", "restored"] as const;

const causeOf = ({ problem, state }: PayoutShown) => {
  if (!problem) return undefined;
  const known = state === "refused" && CAUSES.find((cause) => cause === problem);
  return known ? t(known) : t("cause", { cause: problem });
};

export const payoutColumns = (onChange: () => unknown): Column<PayoutShown>[] => [
  { text: t("recipient"), width: 2, show: ({ name }) => <bdi class="strong">{name}</bdi> },
  { text: t("way"), width: 1.3, show: ({ way }) => wayOf(way) },
  {
    text: t("state"),
    width: 2,
    show: (payout) => (
      <>
        <PayoutState of={payout} />
        <span class="soft small money-below">{causeOf(payout)}</span>
      </>
    ),
  },
  { text: t("amount"), number: true, show: ({ amount }) => <b>{money(amount)}</b> },
  {
    text: t("actions"),
    acts: true,
    width: "7rem",
    show: (payout) => (
      <Button
        label={`${t("details")}: ${payout.name}`}
        onPress={() => openOver(<PayoutDetails of={payout} onChange={onChange} />)}
      >
        {t("details")}
      </Button>
    ),
  },
];

export const PayoutDetails = ({ of, onChange }: { of: PayoutShown; onChange: () => unknown }) => {
  const { payout_id: id, run_id, payee, name = payee, state } = of;
  const [path, amount] = [{ id }, money(of.amount)];
  const isManaged = run_id != null && isManual(of);
  const canFail = state === "refused" || (isManaged && state !== "failed");
  const failing = t(state === "paid" ? "returned" : "mark_failed");
  const markPaid = async () => {
    await call("POST /v1/admin/payouts/{id}/paid", { path });
    await onChange();
  };
  const confirm = () =>
    openOver(
      <Deed
        title={name}
        what={t("paid_what", { amount })}
        act={t("mark_paid")}
        done={t("booked")}
        onDo={markPaid}
      />,
    );
  const fail = () =>
    openOver(
      <FailDeed
        title={failing}
        amount={amount}
        send={(body) => call("POST /v1/admin/payouts/{id}/fail", { path, body })}
        onDone={onChange}
      />,
    );
  const retry = async () => {
    try {
      await call("POST /v1/admin/payouts/{id}/retry", { path });
      closeOver();
    } catch (error) {
      toast({ text: said(error), kind: "bad" });
    }
    await onChange();
  };
  return (
    <PayoutSheet of={of} title={name} onClose={closeOver}>
      {state === "refused" && <p class="money-note">{causeOf(of)}</p>}
      <div class="side wrap">
        {state === "refused" && may("operator") && <Button onPress={retry}>{t("retry")}</Button>}
        {(isManaged || state === "refused") && isOpen(of) && may("operator") && (
          <Button onPress={confirm}>{t("mark_paid")}</Button>
        )}
        {canFail && mayJudge("operator", { restaurant_id: payee, courier_id: payee }) && (
          <Button onPress={fail}>{failing}</Button>
        )}
        <ButtonLink kind="quiet" href={pageOf(payee) ?? ""}>
          {t("recipient")}
        </ButtonLink>
        {run_id && pages.now.value.name !== "run" && (
          <ButtonLink kind="quiet" href={pages.to("run", { id: run_id })}>
            {t("run")}
          </ButtonLink>
        )}
      </div>
    </PayoutSheet>
  );
};

type FailDeed = {
  title: string;
  amount: string;
  send: (body: FailureRequest) => Promise<unknown>;
  onDone: () => unknown;
};

export const FailDeed = ({ title, amount, send, onDone }: FailDeed) => {
  const reason = useText();
  const fail = async () => {
    await send({ reason: reason.value.trim() });
    await onDone();
  };
  return (
    <Deed
      bad
      title={title}
      what={t("fail_what", { amount })}
      act={title}
      waits={!reason.value.trim()}
      onDo={fail}
    >
      <Reason value={reason} hint={t("fail_hint")} />
    </Deed>
  );
};
