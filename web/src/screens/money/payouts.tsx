/** Payouts of one restaurant or courier, each with its parts and its statement. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import type { Done } from "../../core/api/nodes.ts";
import { date, money } from "../../core/format.ts";
import type { PayoutShown } from "../../core/schema.ts";
import { t } from "../../core/texts/payouts/index.ts";
import { calendar } from "../../core/time/periods.ts";
import { Badge } from "../../ui/badge.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { Receipt } from "../../ui/money.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { type Page, Paged } from "../paged.tsx";
import { Download } from "./download.tsx";
import { readPdf } from "./papers.tsx";
import { linesOf, negative } from "./parts.ts";
import "./money.css";

type Shows = { of: PayoutShown };

export const wayOf = (way: string | null | undefined): string =>
  t.find(`way_${way ?? "by_hand"}`) ?? `${way}`;

export const PayoutState = ({ of }: Shows) => {
  const state = of.state ?? "paid";
  return (
    <Badge kind={state === "paid" ? "good" : state === "failed" ? "bad" : "warm"}>
      {t.find(state) ?? state}
    </Badge>
  );
};

const periodOf = ({ through }: PayoutShown, style?: "short") =>
  through && t("through", { date: calendar(through, style) });

export const Statement = ({ of }: Shows) =>
  of.statement_id ? (
    <Download
      wide
      name={`statement-${of.made_at.slice(0, 10)}.pdf`}
      read={readPdf(of.statement_id)}
    >
      {t("get_statement")}
    </Download>
  ) : null;

type PayoutSheet = Shows & { onClose: () => void; title?: string; children?: ComponentChildren };

export const PayoutSheet = ({ of, onClose, title, children }: PayoutSheet) => {
  const { parts = [], other, cash, amount, state, reason } = of;
  const lines = [
    ...linesOf(parts),
    { text: t("carried"), amount: other ?? { ...amount, amount: 0 } },
    { text: t("cash_kept"), amount: negative(cash) },
  ].filter((line) => line.amount.amount !== 0);
  return (
    <Sheet title={title ?? t("payout_of", { date: date(of.made_at) })} onClose={onClose}>
      <p>
        <PayoutState of={of} /> {wayOf(of.way)}
        <span class="soft money-below">{periodOf(of)}</span>
        <bdi class="soft money-below">{reason}</bdi>
      </p>
      {state === "failed" && (
        <p class="money-note">
          {t("failed_about")} {of.problem && <bdi class="money-below">({of.problem})</bdi>}
        </p>
      )}
      <Receipt lines={[...lines, { text: t("payout"), amount, total: true }]} />
      <Statement of={of} />
      {!of.statement_id && (state === "in_transit" || state === "refused") && (
        <p class="soft small">{t("statement_later")}</p>
      )}
      {children}
    </Sheet>
  );
};

type Payouts = { payee: string; read: (cursor?: string) => Promise<Done<Page<PayoutShown>>> };

export const Payouts = ({ payee, read }: Payouts) => {
  const opened = useSignal<string | undefined>();
  const open = (id?: string) => () => {
    opened.value = id;
  };
  return (
    <section class="stack">
      <h2>{t("payouts")}</h2>
      <Paged<PayoutShown, Page<PayoutShown>> key={payee} name={`payouts/${payee}`} read={read}>
        {(rows) => {
          if (rows.length === 0) return <p class="soft">{t("no_payouts")}</p>;
          const shown = rows.find(({ payout_id }) => payout_id === opened.value);
          return (
            <>
              <Rows>
                {rows.map((payout) => (
                  <Row
                    key={payout.payout_id}
                    title={date(payout.made_at)}
                    detail={periodOf(payout, "short")}
                    end={
                      <span class="money-end">
                        <b class="number">{money(payout.amount)}</b>
                        <PayoutState of={payout} />
                      </span>
                    }
                    onPress={open(payout.payout_id)}
                  />
                ))}
              </Rows>
              {shown && <PayoutSheet of={shown} onClose={open()} />}
            </>
          );
        }}
      </Paged>
    </section>
  );
};
