/** Earnings of the restaurant, deductions, and the amount that will be paid out. */

import { useSignal } from "@preact/signals";
import { now } from "../../core/clock.ts";
import { day, money, time } from "../../core/format.ts";
import { answer, call } from "../../core/nodes.ts";
import { explain } from "../../core/problems.ts";
import type { Earnings, EarningsRow } from "../../core/schema.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { city } from "../../start/city.ts";
import { Paged } from "../../start/paged.tsx";
import { Button } from "../../ui/button.tsx";
import { OneOf } from "../../ui/choice.tsx";
import { Money, Receipt } from "../../ui/money.tsx";
import { toast } from "../../ui/toast.tsx";
import { numberOf } from "../board/view.ts";
import { here } from "../shift/tablet.ts";
import { boundsOf, PERIODS, type Period } from "./period.ts";
import "./cards.css";
import { into } from "../into.ts";

const bounds = (period: Period) => boundsOf(period, now(), city().value?.time_zone ?? "UTC");

export const EarningsPage = () => {
  const period = useSignal<Period>("today");
  const read = (cursor?: string) =>
    answer("GET /v1/restaurant/{id}/earnings", {
      path: here(),
      query: { ...bounds(period.value), cursor },
    });
  return (
    <div class="earnings">
      <OneOf
        chips
        bare
        label={m("period")}
        value={period.value}
        options={PERIODS.map((value) => ({ value, text: m(`period_${value}`) }))}
        onChange={into(period)}
      />
      <Paged<EarningsRow, Earnings>
        key={period.value}
        name={`earnings/${here().id}/${period.value}`}
        read={read}
      >
        {(rows, { balance }) => (
          <>
            <section class="card owed">
              <h2 class="soft">{m("owed_to_you")}</h2>
              <p class="number">{money(balance)}</p>
            </section>
            {rows.length === 0 ? <p class="soft">{m("no_earnings")}</p> : <Totals rows={rows} />}
            {rows.length > 0 && (
              <>
                <Button icon="list" onPress={() => save(period.value)}>
                  {m("as_table")}
                </Button>
                <Rows rows={rows} />
              </>
            )}
          </>
        )}
      </Paged>
    </div>
  );
};

/** Sums by type of entry for the period that is shown. */
const Totals = ({ rows }: { rows: EarningsRow[] }) => {
  const sums = new Map<string, number>();
  for (const { kind, amount } of rows.flatMap(({ parts }) => parts)) {
    sums.set(kind, (sums.get(kind) ?? 0) + amount.amount);
  }
  const currency = rows[0]?.amount.currency ?? "";
  const all = [...sums.values()].reduce((sum, amount) => sum + amount, 0);
  const lines = [...sums].map(([kind, amount]) => ({
    text: m.find(`part_${kind}`) ?? kind,
    amount: { amount, currency },
  }));
  return (
    <section class="card">
      <Receipt
        lines={[...lines, { text: m("sum"), amount: { amount: all, currency }, total: true }]}
      />
    </section>
  );
};

const Rows = ({ rows }: { rows: EarningsRow[] }) => (
  <ul class="card ledger">
    {rows.toReversed().map(({ at, what, order_id: order, amount }, place) => (
      <li key={place}>
        <span class="number soft">
          {day(at)} {time(at)}
        </span>
        <span class="grow">
          {m.find(`entry_${what}`) ?? what}
          {order && <b class="number"> {numberOf({ order_id: order })}</b>}
        </span>
        <Money of={amount} />
      </li>
    ))}
  </ul>
);

/** Downloads the whole period as a file for spreadsheet programs. */
const save = async (period: Period) => {
  try {
    const query = { ...bounds(period), format: "csv" };
    // With this format the answer is a text and not JSON, unlike its type.
    const table = (await call("GET /v1/restaurant/{id}/earnings", {
      path: here(),
      query,
    })) as unknown;
    const address = URL.createObjectURL(new Blob([String(table)], { type: "text/csv" }));
    const link = document.createElement("a");
    link.href = address;
    link.download = `${period}.csv`;
    link.click();
    URL.revokeObjectURL(address);
  } catch (error) {
    toast({ text: explain(error).text, kind: "bad" });
  }
};
