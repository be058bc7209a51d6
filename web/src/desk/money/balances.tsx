/** Balances of the city, of restaurants and couriers; payments of tax; all payouts. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { type Amount, day, inCurrency, money } from "../../core/format.ts";
import type { BalanceRow, PayoutShown } from "../../core/schema.ts";
import { t as deskText } from "../../core/texts/desk/index.ts";
import { t } from "../../core/texts/desk-money/index.ts";
import { say } from "../../core/texts/desk-terms/index.ts";
import { t as payoutText } from "../../core/texts/payouts/index.ts";
import { negative } from "../../screens/money/parts.ts";
import { NumberField } from "../../screens/number-field.tsx";
import { type KeyFigure, KeyFigures } from "../../ui/figures.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { pageOf } from "../pages.ts";
import { Deed, Reason } from "../parts/deed.tsx";
import { Fresh } from "../parts/fresh.tsx";
import { Tabled } from "../parts/listed.tsx";
import { useTold } from "../parts/live.ts";
import { openOver } from "../parts/over.ts";
import { useRows } from "../parts/rows.ts";
import { nameOf } from "../people/restaurants.ts";
import { may, mayJudge } from "../rights.ts";
import { readPayeeAccount } from "./accounts.ts";
import { OWN, type Payable, payables, readBalances } from "./payable.ts";
import { payoutColumns } from "./payout.tsx";

/** Accounts whose usual balance is negative in the ledger. People read them as positive amounts. */
const CREDITS = ["platform", "tax", "bank", "in_transit", "refunds_owed"];
/** Accounts that are shown with a balance of 0, too. */
const ALWAYS = ["platform", "tax"];

const amountOf = (rows: BalanceRow[], holder: string): Amount => {
  const amount = rows.find((row) => row.holder === holder)?.amount ?? inCurrency(0);
  return CREDITS.includes(holder) ? negative(amount) : amount;
};

const figuresOf = (rows: BalanceRow[]): KeyFigure[] =>
  OWN.flatMap((holder) => {
    const amount = amountOf(rows, holder);
    if (holder === "platform" && amount.amount < 0) {
      return { name: t("own_loss"), value: money(negative(amount)), isBad: true };
    }
    const name = t.find(`own_${holder}`) ?? say("holder", holder);
    return amount.amount !== 0 || ALWAYS.includes(holder) ? { name, value: money(amount) } : [];
  });

const readPayables = async () => {
  const rows = await Promise.all((["restaurants", "couriers", "cash"] as const).map(readBalances));
  return { data: [...payables(rows.flat()).values()] };
};
const nameIn = ({ name, payee }: Payable) => name ?? nameOf(payee);

export const Balances = () => {
  const revision = useSignal(0);
  const open = useRows<Payable>("payables", readPayables);
  const paid = useRows<PayoutShown>("payouts", (cursor) =>
    call("GET /v1/admin/payouts", { query: { cursor } }),
  );
  const again = () => {
    revision.value++;
    return Promise.all([open.again(), paid.again()]);
  };
  useTold({ types: ["payout."] }, again);
  const single = (of: Payable) =>
    mayJudge("operator", { restaurant_id: of.payee, courier_id: of.payee }) && (
      <Button
        label={`${t("single")}: ${nameIn(of)}`}
        onPress={() => openOver(<PayDeed of={of} onDone={again} />)}
      >
        {t("single")}
      </Button>
    );
  return (
    <div class="money-page">
      <Fresh revision={revision.value} read={() => readBalances("own")}>
        {(rows) => (
          <>
            <KeyFigures of={figuresOf(rows)} />
            {may("operator") && (
              <div>
                <Button
                  onPress={() => openOver(<TaxDeed owed={amountOf(rows, "tax")} onDone={again} />)}
                >
                  {t("pay_tax")}
                </Button>
              </div>
            )}
          </>
        )}
      </Fresh>
      <div>
        <h2>{t("open_balances")}</h2>
        <p class="soft">{t("open_about")}</p>
      </div>
      <Tabled
        label={t("open_balances")}
        of={open}
        keyOf={({ payee }) => payee}
        href={({ payee }) => pageOf(payee)}
        empty={{ icon: "check", title: t("all_settled") }}
        columns={[
          { text: t("recipient"), width: 2, show: (row) => <bdi>{nameIn(row)}</bdi> },
          { text: t("earned"), number: true, show: ({ earned }) => money(earned) },
          {
            text: t("cash_held"),
            number: true,
            show: ({ cash }) => cash.amount !== 0 && money(cash),
          },
          { text: t("to_pay"), number: true, show: ({ left }) => <b>{money(left)}</b> },
          { text: t("actions"), acts: true, width: "13rem", show: single },
        ]}
      />
      <h2>{t("all_payouts")}</h2>
      <Tabled
        label={t("all_payouts")}
        of={paid}
        keyOf={({ payout_id }) => payout_id}
        empty={{ icon: "card", title: payoutText("no_payouts") }}
        columns={payoutColumns(again).toSpliced(1, 0, {
          text: deskText("when"),
          show: ({ made_at }) => day(made_at),
        })}
      />
    </div>
  );
};

const PayDeed = ({ of, onDone }: { of: Payable; onDone: () => unknown }) => {
  const reason = useText();
  const pay = async (key: string) => {
    const body = { payee: of.payee, amount: of.left.amount, reason: reason.value };
    await call("POST /v1/admin/payouts", { body, key });
    await onDone();
  };
  const isDebt = of.left.amount < 0;
  const amount = money(isDebt ? negative(of.left) : of.left);
  return (
    <Deed
      title={nameIn(of)}
      what={t(isDebt ? "pay_in_what" : "pay_what", { amount })}
      act={t("book")}
      done={t("booked")}
      onDo={pay}
    >
      <Fresh read={() => readPayeeAccount(of.payee)}>
        {({ value: { uncollected } }) =>
          uncollected && (
            <p class="money-note">{t("includes_uncollected", { amount: money(uncollected) })}</p>
          )
        }
      </Fresh>
      <Reason value={reason} hint={t("on_statement")} />
    </Deed>
  );
};

const TaxDeed = ({ owed, onDone }: { owed: Amount; onDone: () => unknown }) => {
  const amount = useSignal(Math.abs(owed.amount));
  const isBack = useSignal(owed.amount < 0);
  const reason = useText();
  const book = async (key: string) => {
    const body = { amount: isBack.value ? -amount.value : amount.value, reason: reason.value };
    const { left } = await call("POST /v1/admin/tax-payments", { body, key });
    await onDone();
    return t("tax_paid", { amount: money(left) });
  };
  return (
    <Deed
      title={t("pay_tax")}
      what={t("pay_tax_what")}
      act={t("book")}
      waits={amount.value === 0}
      onDo={book}
    >
      <NumberField
        label={t("amount")}
        unit="money"
        value={amount.value}
        least={1}
        onChange={(value) => {
          amount.value = value ?? 0;
        }}
      />
      <Switch
        label={t("tax_back")}
        on={isBack.value}
        onChange={(on) => {
          isBack.value = on;
        }}
      />
      <Field optional label={t("reference")} value={reason} />
    </Deed>
  );
};
