/** Figures of a replay beside those of what happened: as a sentence, a table and a chart. */

import { useSignal } from "@preact/signals";
import type { ComponentChild } from "preact";
import { count, inCurrency, list, money, time } from "../../core/format.ts";
import type { ReplayComparison, ReplayDay, ReplayFigures, ReplayRange } from "../../core/schema.ts";
import { t as hoursText } from "../../core/texts/desk-hours/index.ts";
import { t } from "../../core/texts/desk-rota/index.ts";
import { t as reportText } from "../../core/texts/reports/index.ts";
import { calendar } from "../../core/time/periods.ts";
import { BarChart } from "../../ui/chart.tsx";
import { FigureTable } from "../../ui/figures.tsx";
import { Select } from "../../ui/forms/select.tsx";
import { Fold } from "../../ui/layout/fold.tsx";

/** Says how the tried replay differs from the unchanged one. */
export const difference = ({ tried, unchanged }: ReplayComparison): string => {
  const way = (by: number) => (by === 0 ? "same" : by > 0 ? "more" : "less");
  const late = Math.round(tried.late.mean - unchanged.late.mean);
  const [after, before] = [tried.to_door_minutes, unchanged.to_door_minutes];
  const door = after && before ? Math.round((after.mean - before.mean) * 10) / 10 : undefined;
  const cost = tried.cost.amount - unchanged.cost.amount;
  const parts = [
    late === 0
      ? t("late_same")
      : t(late > 0 ? "late_more" : "late_less", { count: Math.abs(late) }),
    door === undefined ? [] : t(`door_${way(door)}`, { minutes: count(Math.abs(door), 1) }),
    t(`cost_${way(cost)}`, { amount: money(inCurrency(Math.abs(cost))) }),
  ];
  return t("difference", { changes: list(parts.flat()) });
};

const ranged = (of?: ReplayRange | null) =>
  of ? (
    <>
      {count(of.mean, 1)}{" "}
      {of.low !== of.high && (
        <span class="soft small money-below">
          ({count(of.low, 1)}–{count(of.high, 1)})
        </span>
      )}
    </>
  ) : (
    "–"
  );

type Column = [title: string, figures: ReplayFigures];

export const Comparison = ({ of, trials }: { of: ReplayComparison; trials: Column[] }) => {
  const columns: Column[] = [[t("real"), of.real], [t("unchanged"), of.unchanged], ...trials];
  const row = (name: string, show: (of: ReplayFigures) => ComponentChild) => [
    name,
    ...columns.map(([, figures]) => show(figures)),
  ];
  return (
    <FigureTable
      label={t("comparison")}
      heads={[t("of_orders", { count: of.orders }), ...columns.map(([title]) => title)]}
      rows={[
        row(t("late"), (it) => ranged(it.late)),
        row(t("undelivered"), (it) => ranged(it.undelivered)),
        row(t("to_door"), (it) => ranged(it.to_door_minutes)),
        row(t("courier_hours"), (it) => count(it.courier_hours, 1)),
        row(t("cost"), (it) => money(it.cost)),
      ]}
    />
  );
};

/** Shows one day by the hour. At first it is the day with the most orders. */
export const DayChart = ({ days, trial }: { days: ReplayDay[]; trial: string }) => {
  const chosen = useSignal("");
  const day =
    days.find(({ date }) => date === chosen.value) ??
    days.reduce((most, it) => (it.figures.orders > most.figures.orders ? it : most));
  const { hours } = day;
  const runs = { real: t("real"), unchanged: t("unchanged"), tried: trial };
  const columns = (["late", "couriers"] as const).flatMap((figure) =>
    (["real", "unchanged", "tried"] as const).map((run) => ({
      name: `${t(figure)}: ${runs[run]}`,
      values: hours.map((hour) => hour[run][figure]),
      look: figure === "late" ? ("bar" as const) : ("line" as const),
      isEarlier: run !== "tried",
      run,
    })),
  );
  return (
    <>
      <div class="money-filters">
        <Select
          label={reportText("day")}
          value={day.date}
          options={days.map(({ date }) => ({ value: date, text: calendar(date, "weekday") }))}
          onChange={(date) => {
            chosen.value = date;
          }}
        />
      </div>
      <p>{`${calendar(day.date, "weekday")}: ${difference(day.figures)}`}</p>
      <BarChart
        label={t("chart")}
        name={reportText("orders")}
        bars={hours.map(({ from, orders }) => ({ name: time(from), value: orders }))}
        series={columns.filter(({ run }) => run !== "real")}
        show={(value) => count(value)}
      />
      <Fold title={t("by_hour")}>
        <FigureTable
          label={t("by_hour")}
          heads={[hoursText("hour"), reportText("orders"), ...columns.map(({ name }) => name)]}
          rows={hours.map(({ from, orders }, at) => [
            time(from),
            count(orders),
            ...columns.map(({ values }) => count(values[at] ?? 0, 1)),
          ])}
        />
      </Fold>
    </>
  );
};
