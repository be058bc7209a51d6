/** Preview of the next payout run: who gets what, who is left out and why, and its confirmation. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { isRefused } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import { date, inCurrency, money, time } from "../../core/format.ts";
import type { PreviewLine, RunPreview } from "../../core/schema.ts";
import { t as deskText } from "../../core/texts/desk/index.ts";
import { t } from "../../core/texts/desk-money/index.ts";
import { t as ways } from "../../core/texts/desk-paying/index.ts";
import { t as payoutText } from "../../core/texts/payouts/index.ts";
import { t as periodText } from "../../core/texts/periods/index.ts";
import { calendar, daysOf, isDay, plusDays, today } from "../../core/time/periods.ts";
import { BankSheet } from "../../screens/money/bank-account.tsx";
import { wayOf } from "../../screens/money/payouts.tsx";
import { filtersOf } from "../../screens/money/period.tsx";
import { FigureTable } from "../../ui/figures.tsx";
import { Button, ButtonLink } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { Receipt } from "../../ui/money.tsx";
import { pageOf, pages } from "../pages.ts";
import { Deed } from "../parts/deed.tsx";
import { Fresh } from "../parts/fresh.tsx";
import { useTold } from "../parts/live.ts";
import { closeOver, openOver } from "../parts/over.ts";
import { may } from "../rights.ts";
import { accountOf } from "./accounts.ts";
import { UncollectedPay } from "./uncollected.tsx";

/** Length of a reference, as the server allows it. */
const REFERENCE_LETTERS = 100;
/** Lines of each list that are drawn at first, and with each "Show more". */
const PAGE = 100;
const WAYS = ["connect", "sepa", "by_hand", "set_off"] as const;

const filters = filtersOf(pages);
type Choices = { keep_cash: boolean; by_hand: boolean };

export const NextRun = () => {
  const typed = useText(filters.get("through") ?? today());
  const revision = useSignal(0);
  const isChanged = useSignal(false);
  const again = () => void revision.value++;
  useTold({ types: ["payout."] }, again);
  const isUsable = isDay(typed.value) && typed.value <= today();
  const choices = { keep_cash: !!filters.get("keep_cash"), by_hand: !!filters.get("by_hand") };
  const query = { through: typed.value, ...choices };
  const choose = (through: string) => {
    typed.value = through;
    filters.set({ through });
  };
  const sunday = daysOf("last_week").to;
  const days = new Map([
    [sunday, t("last_sunday")],
    [plusDays(today(), -1), periodText("yesterday")],
    [today(), periodText("today")],
  ]);
  const onOld = () => {
    isChanged.value = true;
    again();
  };
  return (
    <section class="card stack apart">
      <h2>{t("next_run")}</h2>
      <div class="money-pair">
        <div class="stack">
          <Field
            type="date"
            label={t("through")}
            value={typed}
            onInput={choose}
            invalid={isUsable ? undefined : t("through_future")}
          />
          <OneOf
            chips
            bare
            label={periodText("to")}
            value={typed.value}
            options={[...days].map(([value, text]) => ({ value, text }))}
            onChange={choose}
          />
        </div>
        <div class="stack">
          {(["keep_cash", "by_hand"] as const).map((name) => (
            <Switch
              key={name}
              label={t(name)}
              detail={t(`${name}_about`)}
              on={choices[name]}
              onChange={(on) => filters.set({ [name]: on ? "true" : "" })}
            />
          ))}
        </div>
      </div>
      {isChanged.value && (
        <p class="money-note" role="alert">
          {t("changed")}
        </p>
      )}
      {isUsable && (
        <Fresh
          key={JSON.stringify(query)}
          revision={revision.value}
          read={() => call("GET /v1/admin/payout-preview", { query, slow: true })}
        >
          {(preview) => (
            <>
              <Funds of={preview} onDay={choose} />
              <Preview of={preview} choices={choices} onOld={onOld} onMended={again} />
            </>
          )}
        </Fresh>
      )}
    </section>
  );
};

type Confirmed = { of: RunPreview; choices: Choices; onOld: () => void };

const paidOf = ({ lines }: RunPreview) => lines.filter(({ obstacle }) => !obstacle);

const Payee = ({ of, children }: { of: PreviewLine; children?: ComponentChildren }) => (
  <>
    <a href={pageOf(of.payee)}>
      <bdi>{of.name}</bdi>
    </a>
    <span class="soft small money-below">{children}</span>
  </>
);

const Preview = ({ onMended, ...run }: Confirmed & { onMended: () => void }) => {
  const { lines, total, follows_restore } = run.of;
  const paid = paidOf(run.of);
  const obstacles = [...new Set(lines.flatMap(({ obstacle }) => obstacle ?? []))];
  const pageCount = useSignal(1);
  const shown = pageCount.value * PAGE;
  const more = (all: PreviewLine[]) =>
    all.length > shown && (
      <Button kind="quiet" onPress={() => void pageCount.value++}>
        {deskText("more")}
      </Button>
    );
  const stoppedBy = (obstacle: string) => lines.filter((line) => line.obstacle === obstacle);
  return (
    <>
      {follows_restore && <p class="money-note">{t("follows_restore")}</p>}
      {lines.length === 0 && <p class="soft">{t("nothing_to_pay")}</p>}
      {paid.length > 0 && (
        <FigureTable
          label={t("next_run")}
          heads={[t("recipient"), payoutText("payout")]}
          rows={paid.slice(0, shown).map(cellsOf)}
          sum={[t("recipients", { count: paid.length }), money(total)]}
        />
      )}
      {more(paid)}
      {lines.some((line) => line.uncollected) && (
        <div class="stack">
          <h3>{t("no_money")}</h3>
          <p class="soft small">{t("no_money_about")}</p>
          {lines.map((line) => (
            <UncollectedPay key={line.payee} of={line} onDone={onMended} />
          ))}
        </div>
      )}
      {paid.length > 0 && may("operator") && (
        <div class="side ends">
          <Button kind="main" large onPress={() => openOver(<RunDeed {...run} />)}>
            {t("pay_out", { amount: money(total) })}
          </Button>
        </div>
      )}
      {obstacles.length > 0 && (
        <div>
          <h3>{t("left_out")}</h3>
          <p class="soft small">{t("left_out_about")}</p>
        </div>
      )}
      {obstacles.map((obstacle) => (
        <div key={obstacle}>
          <div class="money-note side wrap">
            <p class="grow">{t.find(obstacle) ?? obstacle}</p>
            {may("operator") && <Mend obstacle={obstacle} onDone={onMended} />}
          </div>
          <Receipt lines={stoppedBy(obstacle).slice(0, shown).map(leftOut)} />
          {more(stoppedBy(obstacle))}
        </div>
      ))}
    </>
  );
};

const cellsOf = (line: PreviewLine) => {
  const { way, earned, cash, amount, failed_before: cause } = line;
  const less = cash.amount > 0 && t("less_cash", { earned: money(earned), cash: money(cash) });
  return [
    <Payee key="name" of={line}>
      {[wayOf(way), less, cause && t("failed_before", { cause })].filter(Boolean).join(" · ")}
      {line.flags && (
        <b> · {line.flags.map((flag) => t.find(`flag_${flag}`) ?? flag).join(" · ")}</b>
      )}
    </Payee>,
    <b key="amount">{money(amount)}</b>,
  ];
};

const leftOut = (line: PreviewLine) => {
  const { held_until: until, amount } = line;
  const wait = until && t("waits_until", { date: date(until), time: time(until) });
  return {
    text: <Payee of={line}>{wait}</Payee>,
    amount: (line.obstacle === "uncollected" && line.withheld) || amount,
  };
};

/** Button that removes an obstacle, if the operator can do that. */
const Mend = ({ obstacle, onDone }: { obstacle: string; onDone: () => void }) => {
  if (obstacle === "no_account" || obstacle === "not_euro") {
    return <Button onPress={() => filters.set({ by_hand: "true" })}>{t("pay_myself")}</Button>;
  }
  if (obstacle === "negative") {
    return (
      <ButtonLink href={pages.to("finance", { part: "balances" })}>{t("balances")}</ButtonLink>
    );
  }
  const { kept, save } = accountOf("company");
  const account = kept.value;
  if (obstacle !== "no_company_account" || !account) return null;
  const open = () =>
    openOver(
      <BankSheet
        of={account}
        title={t("company_account")}
        save={(body) => save(body).then(onDone)}
        onClose={closeOver}
      />,
    );
  return <Button onPress={open}>{t("add_company_account")}</Button>;
};

export const RunDeed = ({ of, choices, onOld }: Confirmed) => {
  const reason = useText();
  const { through, upto, total, follows_restore } = of;
  const make = async (key: string) => {
    const body = { through, upto, total: total.amount, ...choices, reason: reason.value.trim() };
    try {
      const { run_id: id } = await call("POST /v1/admin/payout-runs", { body, key, slow: true });
      pages.go(pages.to("run", { id }));
    } catch (error) {
      if (!isRefused(error, "version_changed")) throw error;
      onOld();
    }
  };
  const sums = WAYS.flatMap((way) => {
    const lines = paidOf(of).filter((line) => line.way === way);
    const amount = inCurrency(lines.reduce((sum, line) => sum + line.amount.amount, 0));
    const text = `${wayOf(way)} · ${t("recipients", { count: lines.length })}`;
    const detail = <span class="money-below">{t(`then_${way}`)}</span>;
    return lines.length > 0 ? [{ text, detail, amount }] : [];
  });
  return (
    <Deed
      title={payoutText("through", { date: calendar(through) })}
      what={follows_restore && t("follows_restore")}
      act={t("pay_out", { amount: money(total) })}
      onDo={make}
    >
      <Receipt lines={sums} />
      <Field
        optional
        label={t("reference")}
        value={reason}
        hint={t("on_statement")}
        maxLength={REFERENCE_LETTERS}
      />
    </Deed>
  );
};

/** Compares the transfers with the balance at Stripe, and offers a last day that it covers. */
const Funds = ({
  of: { gateway, gateway_problem },
  onDay,
}: {
  of: RunPreview;
  onDay: (day: string) => void;
}) => {
  if (!gateway)
    return gateway_problem ? (
      <p class="money-note" lang="en">
        {gateway_problem}
      </p>
    ) : null;
  const { available, pending, needed, covered_through: day } = gateway;
  return (
    <div class={needed.amount > available.amount ? "money-note side wrap" : "soft"}>
      <p class="grow">
        {ways("funds", {
          available: money(available),
          pending: money(pending),
          needed: money(needed),
        })}
      </p>
      {day && (
        <Button onPress={() => onDay(day)}>
          {ways("covered", { date: calendar(day, "weekday") })}
        </Button>
      )}
    </div>
  );
};
