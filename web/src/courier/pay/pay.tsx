/** Page with earnings by day or week, the next payout, and the cash that the courier has. */

import { day, money, time } from "../../core/format.ts";
import type { Earnings, EarningsRow } from "../../core/schema.ts";
import { t } from "../../core/texts/courier/index.ts";
import { t as payoutText } from "../../core/texts/payouts/index.ts";
import { t as shiftText } from "../../core/texts/shifts/index.ts";
import { Download } from "../../screens/money/download.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Money, Receipt } from "../../ui/money.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { pages } from "../pages.ts";
import { earnedIn, payoutOf } from "./earned.ts";
import "./pay.css";
import { numberOf } from "../work/steps.ts";

type Pay = {
  earnings: Earnings;
  /** Whether the courier gets wages, which are not among the earnings. */
  isEmployed?: boolean;
  /** Whether the courier has not entered a bank account yet. */
  lacksAccount?: boolean;
  /** File with the earnings of the whole period, for spreadsheets. */
  table: { name: string; read: () => Promise<unknown> };
};

export const Pay = ({ earnings, isEmployed, lacksAccount, table }: Pay) => {
  const { total, deliveries, parts, rows } = earnedIn(earnings);
  const lines = parts.map(({ name, amount }) => ({ text: t(`part_${name}`), amount }));
  return (
    <div class="pay-page">
      {isEmployed && (
        <Rows>
          <Row
            picture={<Icon name="clock" />}
            title={shiftText("my_hours")}
            detail={shiftText("by_the_hour")}
            href={pages.to("hours")}
          />
        </Rows>
      )}
      {(!isEmployed || total.amount !== 0) && (
        <p class="total">
          <b class="number">{money(total)}</b>
          {!isEmployed && <span class="number">{t("deliveries", { count: deliveries })}</span>}
        </p>
      )}
      {rows.length === 0 ? (
        !isEmployed && (
          <Empty icon="bike" title={t("nothing_earned")}>
            {t("nothing_earned_detail")}
          </Empty>
        )
      ) : (
        <section class="card">
          <Receipt lines={lines} />
        </section>
      )}
      {(!isEmployed || earnings.balance.amount !== 0 || Boolean(earnings.cash?.amount)) && (
        <Next earnings={earnings} />
      )}
      <Rows>
        <Row
          picture={<Icon name={lacksAccount ? "alert" : "card"} />}
          title={payoutText("payouts_and_account")}
          detail={lacksAccount && payoutText("no_account")}
          href={pages.to("payouts")}
        />
      </Rows>
      {rows.length > 0 && (
        <>
          <Rows>
            {rows.map((row, at) => (
              <Row
                key={at}
                title={titleOf(row)}
                detail={`${day(row.at)} ${time(row.at)}`}
                end={<Money of={row.amount} />}
              />
            ))}
          </Rows>
          <Download large wide {...table}>
            {t("save_table")}
          </Download>
        </>
      )}
    </div>
  );
};

const titleOf = ({ what, order_id }: EarningsRow): string => {
  if (what === "paid_out") return t("row_payout");
  if (what === "adjusted") return t("row_adjusted");
  if (what === "payout_failed") return t("row_payout_failed");
  return order_id ? t("row_order", { number: numberOf(order_id) }) : t("row_other");
};

/** Shows the next payout, and why it differs from the earnings. */
const Next = ({ earnings }: { earnings: Earnings }) => {
  const next = payoutOf(earnings);
  const { cash } = earnings;
  return (
    <section class="card next">
      <p class="side">
        <b class="grow">{t("next_payout")}</b>
        <b>
          <Money of={{ ...next, amount: Math.max(next.amount, 0) }} />
        </b>
      </p>
      {cash && cash.amount > 0 && (
        <p class="side">
          <span class="grow">
            {t("cash_in_hand")}
            <span class="soft small detail">{t("cash_detail")}</span>
          </span>
          <Money of={cash} />
        </p>
      )}
      {next.amount < 0 && (
        <p>
          {t(cash?.amount ? "you_owe" : "deducted_later", {
            amount: money({ ...next, amount: -next.amount }),
          })}
        </p>
      )}
    </section>
  );
};

type Period = {
  unit: "day" | "week";
  /** Number of days or weeks before the current one. 0 is the current one. */
  back: number;
  /** Name of the period, for example "Today" or "14 – 20 December". */
  name: string;
  onTurn: (unit: Period["unit"], back: number) => void;
};

/** Bar for choosing the day or week that is shown. */
export const PeriodBar = ({ unit, back, name, onTurn }: Period) => (
  <div class="period">
    <fieldset class="side" aria-label={name}>
      {(["day", "week"] as const).map((one) => (
        <Button key={one} pressed={one === unit} onPress={() => onTurn(one, 0)}>
          {t(one)}
        </Button>
      ))}
    </fieldset>
    <div class="side">
      <Button icon="back" label={t("earlier")} onPress={() => onTurn(unit, back + 1)} />
      <b class="grow" aria-live="polite">
        {name}
      </b>
      <Button
        icon="next"
        label={t("later")}
        disabled={back === 0}
        onPress={() => onTurn(unit, back - 1)}
      />
    </div>
  </div>
);
