/** Charts and tables of a sales report. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { count, inCurrency, minutes, money, taxRate } from "../../core/format.ts";
import type { DeliveryTimes, Report, ReportFigures, ReportTax } from "../../core/schema.ts";
import { t } from "../../core/texts/reports/index.ts";
import { t as shop } from "../../core/texts/shops/index.ts";
import { calendar } from "../../core/time/periods.ts";
import { workTime } from "../../core/time/rota.ts";
import { type Bar, BarChart } from "../../ui/chart.tsx";
import { FigureTable } from "../../ui/figures.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Receipt } from "../../ui/money.tsx";
import { linesOf, negative } from "./parts.ts";

/** Longest period that is shown by day. Longer ones are shown by month. */
const MOST_DAYS = 62;
/** Number of restaurants or dishes that are shown at first. */
const FIRST_ROWS = 6;

type Shows = { of: Report; tools?: ComponentChildren };
type Card = { title: string; tools?: ComponentChildren; children: ComponentChildren };

const Card = ({ title, tools, children }: Card) => (
  <section class="card stack">
    <div class="money-head">
      <h3>{title}</h3>
      {tools}
    </div>
    {children}
  </section>
);

const amount = (value: number) => money(inCurrency(value));
const sumOf = <T,>(all: T[], of: (one: T) => number) => all.reduce((sum, it) => sum + of(it), 0);

const Chart = ({ name, bars, show }: { name: string; bars: Bar[]; show: typeof amount }) => {
  const top = bars.reduce((best, bar) => (bar.value > best.value ? bar : best));
  const label = t("chart", { name, value: show(top.value), at: top.name });
  return <BarChart label={label} bars={bars} show={show} />;
};

const MEASURES = {
  orders: ({ orders }: ReportFigures) => orders,
  sales: ({ sales }: ReportFigures) => sales.amount,
  refunds: ({ refunds }: ReportFigures) => refunds.amount,
  commission: ({ commission }: ReportFigures) => commission.amount,
  earned: ({ restaurant_earnings }: ReportFigures) => restaurant_earnings.amount,
  profit: ({ platform }: ReportFigures) => platform?.margin.amount ?? 0,
};
type Measure = keyof typeof MEASURES;
const formatOf = (measure: Measure) => (measure === "orders" ? (it: number) => count(it) : amount);
const cellsOf = (measures: Measure[], figures: ReportFigures[]) =>
  measures.map((measure) => formatOf(measure)(sumOf(figures, MEASURES[measure])));

export const ByDay = ({ of: { days, total }, tools }: Shows) => {
  const chosen = useSignal<Measure>("sales");
  const measures: Measure[] = ["sales", total.platform ? "profit" : "earned", "orders", "refunds"];
  const unit = days.length > MOST_DAYS ? "month" : "day";
  const groups = new Map<string, ReportFigures[]>();
  for (const { date, figures } of days) {
    const first = unit === "day" ? date : `${date.slice(0, 8)}01`;
    groups.set(first, [...(groups.get(first) ?? []), figures]);
  }
  const bars = [...groups].map(([date, figures]) => ({
    name: calendar(date, unit === "day" ? "short" : "month"),
    value: sumOf(figures, MEASURES[chosen.value]),
  }));
  return (
    <Card title={t(`by_${unit}`)} tools={tools}>
      <div class="money-pair">
        {bars.length > 1 && (
          <div class="stack">
            <OneOf
              chips
              bare
              label={t("measure")}
              value={chosen.value}
              options={measures
                .filter((value) => value !== "refunds")
                .map((value) => ({ value, text: t(value) }))}
              onChange={(value) => {
                chosen.value = value;
              }}
            />
            <Chart name={t(chosen.value)} bars={bars} show={formatOf(chosen.value)} />
          </div>
        )}
        <FigureTable
          label={t(`by_${unit}`)}
          heads={[t(unit), ...measures.map((measure) => t(measure))]}
          rows={[...groups].map(([date, figures]) => [
            calendar(date, unit === "day" ? "weekday" : "month"),
            ...cellsOf(measures, figures),
          ])}
          sum={bars.length > 1 ? [t("sum"), ...cellsOf(measures, [total])] : undefined}
        />
      </div>
    </Card>
  );
};

/** Card with a table that shows its first rows, and the others on request. */
const Ranking = ({ tools, ...table }: Parameters<typeof FigureTable>[0] & Pick<Card, "tools">) => {
  const isWhole = useSignal(false);
  const { label, rows } = table;
  const showAll = () => {
    isWhole.value = true;
  };
  return (
    <Card title={label} tools={tools}>
      <FigureTable {...table} rows={isWhole.value ? rows : rows.slice(0, FIRST_ROWS)} />
      {!isWhole.value && rows.length > FIRST_ROWS && (
        <Button kind="quiet" onPress={showAll}>
          {t("show_all", { count: rows.length })}
        </Button>
      )}
    </Card>
  );
};

export const Restaurants = ({ of, tools, pageOf }: Shows & { pageOf?: (id: string) => string }) => {
  const measures: Measure[] = ["sales", "profit", "orders", "refunds", "commission", "earned"];
  return (
    <Ranking
      label={t("restaurants")}
      tools={tools}
      heads={[t("restaurant"), ...measures.map((measure) => t(measure))]}
      rows={of.restaurants.map(({ restaurant_id: id, name, figures }) => [
        <a key={id} href={pageOf?.(id)}>
          <bdi>{name}</bdi>
        </a>,
        ...cellsOf(measures, [figures]),
      ])}
    />
  );
};

export const Dishes = ({ of: { dishes, restaurants }, tools }: Shows) =>
  dishes.length === 0 ? null : (
    <Ranking
      label={t("dishes")}
      tools={tools}
      heads={[t("dish"), t("portions"), t("sales")]}
      rows={dishes.map(({ title, restaurant, portions, sales }) => [
        <>
          <bdi>{title}</bdi>
          {restaurants.length > 1 && <bdi class="soft small money-below">{restaurant}</bdi>}
        </>,
        count(portions),
        money(sales),
      ])}
    />
  );

const taxCells = (rows: ReportTax[]) =>
  (["net", "tax", "gross"] as const).map((name) => amount(sumOf(rows, (row) => row[name].amount)));

export const Taxes = ({ of: { taxes }, tools }: Shows) =>
  taxes.length === 0 ? null : (
    <Card title={t("taxes")} tools={tools}>
      {(["platform", "restaurant"] as const).map((seller) => {
        const rows = taxes.filter((row) => row.seller === seller);
        return (
          rows.length > 0 && (
            <div key={seller}>
              <h4>{t(`owed_${seller}`)}</h4>
              <FigureTable
                label={t(`owed_${seller}`)}
                heads={[t("sold"), t("net"), t("tax"), t("gross")]}
                rows={rows.map((row) => [
                  `${t.find(`item_${row.item}`) ?? row.item}, ${taxRate(row.millionths)}`,
                  ...taxCells([row]),
                ])}
                sum={rows.length > 1 ? [t("sum"), ...taxCells(rows)] : undefined}
              />
            </div>
          )
        );
      })}
      <p class="soft small">{t("taxes_about")}</p>
    </Card>
  );

export const Ways = ({ of: { total } }: Shows) => (
  <Card title={t("ways")}>
    <FigureTable
      label={t("ways")}
      heads={[t("way"), t("orders"), t("sales")]}
      rows={[
        [
          t("card"),
          count(total.orders - total.cash_orders),
          amount(total.sales.amount - total.cash_sales.amount),
        ],
        [t("cash"), count(total.cash_orders), money(total.cash_sales)],
      ]}
    />
  </Card>
);

export const Profit = ({ of: { total } }: Shows) => {
  if (!total.platform) return null;
  const { fees, courier_pay, disputes, tips, margin, employees } = total.platform;
  const time = workTime(employees?.worked_s ?? 0);
  const known = [
    { text: t("commission_net"), amount: total.commission },
    { text: t("fees"), amount: fees },
    { text: shop("courier_fees"), amount: total.kinds?.courier_fees ?? inCurrency(0) },
    { text: t("courier_pay"), amount: negative(courier_pay) },
    { text: t("employees", { time }), amount: negative(employees?.cost ?? inCurrency(0)) },
    { text: t("disputes"), amount: negative(disputes) },
  ];
  const rest = inCurrency(margin.amount - sumOf(known, (line) => line.amount.amount));
  const lines = [...known, { text: t("rest"), amount: rest }].filter(
    (it) => it.amount.amount !== 0,
  );
  const sum = { text: t(margin.amount < 0 ? "loss" : "profit"), amount: margin, total: true };
  return (
    <Card title={t("platform")}>
      <Receipt lines={[...lines, sum]} />
      {tips.amount > 0 && <p class="soft small">{t("tips", { amount: money(tips) })}</p>}
    </Card>
  );
};

export const Earned = ({ of: { total, earnings } }: Shows) => {
  const { platform, discounts, restaurant_earnings: earned } = total;
  return (
    <Card title={t(platform ? "earnings_all" : "earned")}>
      <Receipt lines={[...linesOf(earnings), { text: t("sum"), amount: earned, total: true }]} />
      {discounts.amount > 0 && (
        <p class="soft small">{t("discounts", { amount: money(discounts) })}</p>
      )}
    </Card>
  );
};

const rangeOf = ({ from_minutes: from, to_minutes: to }: DeliveryTimes) =>
  to == null ? `${from}+` : `${from}–${to}`;

export const Times = ({ of: { total, delivery_times: all } }: Shows) => {
  const isUsed = ({ deliveries }: DeliveryTimes) => deliveries > 0;
  if (!all.some(isUsed)) return null;
  const bars = all
    .slice(all.findIndex(isUsed), all.findLastIndex(isUsed) + 1)
    .map((range) => ({ name: rangeOf(range), value: range.deliveries }));
  const { average_delivery_s: average, late, delivered } = total;
  return (
    <Card title={t("times")}>
      <p>
        {average != null && t("times_about", { time: minutes(average / 60) })}{" "}
        {t("late", { late, all: delivered })}
      </p>
      <div class="money-pair">
        {bars.length > 1 && <Chart name={t("times")} bars={bars} show={formatOf("orders")} />}
        <FigureTable
          label={t("times")}
          heads={[t("minutes"), t("deliveries")]}
          rows={bars.map(({ name, value }) => [name, count(value)])}
        />
      </div>
    </Card>
  );
};

export const Kinds = ({
  of: {
    total: { kinds },
  },
  tools,
}: Shows) =>
  kinds ? (
    <Card title={shop("kinds")} tools={tools}>
      <FigureTable
        label={shop("kinds")}
        heads={[shop("kinds"), t("sum")]}
        rows={[
          [shop("phone_order"), count(kinds.phone_orders)],
          [shop("own_page"), count(kinds.own_page_orders)],
          [shop("own_delivery"), count(kinds.own_deliveries)],
          [shop("requests"), count(kinds.courier_requests)],
          [shop("courier_fees"), money(kinds.courier_fees)],
        ]}
      />
    </Card>
  ) : null;
