/** Refunds of cash orders that are still owed, and the cash that couriers hold. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { type Amount, day, money, time } from "../../core/format.ts";
import type { BalanceRow, OwedRefund } from "../../core/schema.ts";
import { t as deskText } from "../../core/texts/desk/index.ts";
import { t } from "../../core/texts/desk-money/index.ts";
import { NumberField } from "../../screens/number-field.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { pageOf } from "../pages.ts";
import { Deed } from "../parts/deed.tsx";
import { Tabled } from "../parts/listed.tsx";
import { useTold } from "../parts/live.ts";
import { openOver } from "../parts/over.ts";
import { useRows } from "../parts/rows.ts";
import { shortOf } from "../parts/short.ts";
import { nameOf, useRestaurants } from "../people/restaurants.ts";
import { mayJudge } from "../rights.ts";
import { countOwed, readOwed } from "./owed.ts";
import { payeeOf, readBalances } from "./payable.ts";

const nameIn = ({ name, holder }: BalanceRow) => name ?? nameOf(payeeOf(holder));

export const CashPage = () => {
  const owed = useRows<OwedRefund>("owed", readOwed);
  const held = useRows<BalanceRow>("cash", async () => ({
    data: (await readBalances("cash")).filter(({ amount }) => amount.amount > 0),
  }));
  useRestaurants();
  useTold({ types: ["refund."] }, () => owed.again());
  useTold({ types: ["payout."] }, () => held.again());
  return (
    <div class="money-page">
      <h2>{t("owed")}</h2>
      {!owed.isEmpty && <p class="soft">{t("owed_about")}</p>}
      <Tabled
        label={t("owed")}
        of={owed}
        keyOf={({ refund_id }) => refund_id}
        href={({ order_id }) => pageOf(order_id)}
        empty={{ icon: "check", title: t("nothing_owed") }}
        columns={[
          {
            text: deskText("order"),
            width: 1.5,
            show: ({ order_id, restaurant_id }) => (
              <>
                {shortOf(order_id)} · <bdi>{nameOf(restaurant_id)}</bdi>
              </>
            ),
          },
          { text: deskText("when"), show: ({ made_at: at }) => `${day(at)}, ${time(at)}` },
          { text: deskText("reason"), width: 1.5, show: ({ reason }) => <bdi>{reason}</bdi> },
          { text: t("amount"), number: true, show: ({ amount }) => <b>{money(amount)}</b> },
          {
            text: t("actions"),
            acts: true,
            width: "16rem",
            show: (refund) =>
              mayJudge("support", { account_id: refund.customer_id }) && (
                <OwedButton
                  of={refund}
                  number={shortOf(refund.order_id)}
                  onDone={() => owed.again()}
                />
              ),
          },
        ]}
      />
      <h2>{t("held")}</h2>
      <Tabled
        label={t("held")}
        of={held}
        keyOf={({ holder }) => holder}
        href={({ holder }) => pageOf(payeeOf(holder))}
        empty={{ icon: "check", title: t("nothing_held") }}
        columns={[
          { text: deskText("courier"), width: 4, show: (row) => <bdi>{nameIn(row)}</bdi> },
          { text: t("amount"), number: true, show: ({ amount }) => <b>{money(amount)}</b> },
          {
            text: t("actions"),
            acts: true,
            width: "16rem",
            show: (row) => (
              <HandInButton
                id={payeeOf(row.holder)}
                name={nameIn(row)}
                held={row.amount}
                onDone={() => held.again()}
              />
            ),
          },
        ]}
      />
    </div>
  );
};

type Owed = { of: { refund_id: string; amount: Amount }; number: string; onDone: () => unknown };

export const OwedButton = (owed: Owed) => (
  <Button
    label={`${t("mark_paid")}: ${owed.number}`}
    onPress={() => openOver(<OwedDeed {...owed} />)}
  >
    {t("mark_paid")}
  </Button>
);

const OwedDeed = ({ of, number, onDone }: Owed) => {
  const way = useSignal<"from_till" | "by_bank">("from_till");
  const markPaid = async () => {
    const body = { by_bank: way.value === "by_bank" };
    await call("POST /v1/admin/refunds/{id}/paid", { path: { id: of.refund_id }, body });
    await Promise.all([onDone(), countOwed()]);
  };
  return (
    <Deed
      title={deskText("refund_of", { number })}
      what={t("owed_what", { amount: money(of.amount) })}
      act={t("mark_paid")}
      done={t("booked")}
      onDo={markPaid}
    >
      <OneOf
        bare
        label={t("way")}
        value={way.value}
        options={(["from_till", "by_bank"] as const).map((value) => ({ value, text: t(value) }))}
        onChange={(value) => {
          way.value = value;
        }}
      />
    </Deed>
  );
};

type HandIn = { id: string; name: string; held: Amount; onDone: () => unknown };

export const HandInButton = (cash: HandIn) =>
  mayJudge("support", { courier_id: cash.id }) ? (
    <Button
      label={`${t("hand_in")}: ${cash.name}`}
      onPress={() => openOver(<HandInDeed {...cash} />)}
    >
      {t("hand_in")}
    </Button>
  ) : null;

const HandInDeed = ({ id, name, held, onDone }: HandIn) => {
  const amount = useSignal(held.amount);
  const book = async (key: string) => {
    const asked = { path: { id }, body: { amount: amount.value }, key };
    const { left } = await call("POST /v1/admin/courier/{id}/cash", asked);
    await onDone();
    return t("handed_in", { amount: money(left) });
  };
  return (
    <Deed
      title={name}
      what={t("hand_in_what", { amount: money(held) })}
      act={t("hand_in")}
      onDo={book}
    >
      <NumberField
        label={t("amount")}
        unit="money"
        value={amount.value}
        least={1}
        most={held.amount}
        onChange={(value) => {
          amount.value = value ?? 0;
        }}
      />
    </Deed>
  );
};
