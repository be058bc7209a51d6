/** Balances of all ledger accounts, and payouts to restaurants and couriers. */

import { count, date, money } from "../../core/format.ts";
import { call } from "../../core/nodes.ts";
import type { BalanceRow, PayoutShown } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-city/index.ts";
import { say } from "../../core/texts/desk-terms/index.ts";
import { Button } from "../../ui/button.tsx";
import { useText } from "../../ui/field.tsx";
import { pageOf, pages } from "../pages.ts";
import { Deed, Reason } from "../parts/deed.tsx";
import { Facts } from "../parts/facts.tsx";
import { Tabled } from "../parts/listed.tsx";
import { useTold } from "../parts/live.ts";
import { openOver } from "../parts/over.ts";
import { PAGE, type Rows, useRows } from "../parts/rows.ts";
import type { Column } from "../parts/table.tsx";
import { nameOf, useRestaurants } from "../people/restaurants.ts";
import { mayJudge } from "../rights.ts";
import { type Payable, payables } from "./payable.ts";

const readBalances = async () => {
  const data: BalanceRow[] = [];
  for (let cursor: string | undefined; ; ) {
    const page = await call("GET /v1/admin/balances", { query: { cursor, limit: PAGE } });
    data.push(...page.data);
    if (!page.next_cursor) return { data };
    cursor = page.next_cursor;
  }
};

/** Ledger accounts of the city itself. All others are named by an id. */
export const OWN = ["platform", "gateway", "till", "bank", "tax", "disputed"];

export const MoneyPage = () => {
  const balances = useRows<BalanceRow>("balances", readBalances);
  const paid = useRows<PayoutShown>("payouts", (cursor) =>
    call("GET /v1/admin/payouts", { query: { cursor, limit: PAGE } }),
  );
  useRestaurants();
  const again = () => Promise.all([balances.again(), paid.again()]);
  useTold({ types: ["payout."] }, again);
  const all = balances.all ?? [];
  return (
    <div class="stack apart">
      <section class="card" hidden={all.length === 0}>
        <Facts
          of={all
            .filter(({ holder }) => OWN.includes(holder))
            .map(({ holder, amount }) => [say("holder", holder), money(amount)])}
        />
      </section>
      <h2>{t("to_pay")}</h2>
      <ToPay balances={balances} onDone={again} />
      <h2>{t("payouts")}</h2>
      <Tabled
        label={t("payouts")}
        of={paid}
        keyOf={({ payout_id }) => payout_id}
        empty={{ icon: "card", title: t("no_payouts") }}
        columns={[
          { text: t("recipient"), width: 2, show: ({ payee }) => <bdi>{nameOf(payee)}</bdi> },
          { text: t("when"), show: ({ made_at: at }) => date(at) },
          { text: t("reason"), width: 2, show: ({ reason }) => <bdi>{reason}</bdi> },
          { text: t("amount"), number: true, show: ({ amount }) => money(amount) },
        ]}
      />
    </div>
  );
};

const ToPay = ({ balances, onDone }: { balances: Rows<BalanceRow>; onDone: () => unknown }) => {
  const columns: Column<BalanceRow>[] = [
    { text: t("recipient"), width: 2, show: ({ holder }) => <bdi>{nameOf(holder)}</bdi> },
    { text: t("entries"), number: true, show: ({ entries }) => count(entries) },
    { text: t("earned"), number: true, show: (row) => money(found(row).earned) },
    { text: t("cash_kept"), number: true, show: (row) => money(found(row).cash) },
    { text: t("to_pay"), number: true, show: (row) => <b>{money(found(row).left)}</b> },
    {
      text: t("pay"),
      acts: true,
      show: (row) => {
        const own = { restaurant_id: row.holder, courier_id: row.holder };
        const open = () => openOver(<PayDeed of={found(row)} onDone={onDone} />);
        return (
          mayJudge("operator", own) && (
            <Button label={`${t("pay")}: ${nameOf(row.holder)}`} onPress={open}>
              {t("pay")}
            </Button>
          )
        );
      },
    },
  ];
  const open = payables(balances.all ?? []);
  const found = ({ holder }: BalanceRow): Payable => open.get(holder) as Payable;
  return (
    <Tabled
      label={t("to_pay")}
      of={balances}
      columns={columns}
      keyOf={({ holder }) => holder}
      href={({ holder }) => pageOf(holder) ?? pages.to("part", { part: "books" })}
      where={({ holder }) => open.has(holder)}
      empty={{ icon: "check", title: t("nothing_to_pay"), text: t("nothing_to_pay_more") }}
    />
  );
};

const PayDeed = ({ of, onDone }: { of: Payable; onDone: () => unknown }) => {
  const reason = useText();
  const pay = async (key: string) => {
    const body = { payee: of.payee, amount: of.left.amount, reason: reason.value };
    await call("POST /v1/admin/payouts", { body, key });
    await onDone();
  };
  const amount = money(of.left);
  return (
    <Deed
      title={nameOf(of.payee)}
      what={of.left.amount < 0 ? t("pay_in_what", { amount }) : t("pay_what", { amount })}
      act={t("book")}
      done={t("booked")}
      onDo={pay}
    >
      <Reason value={reason} hint={t("on_statement")} />
    </Deed>
  );
};
