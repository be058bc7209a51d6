/** Couriers' time and the margin for each restaurant, and for each hour of one restaurant. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { count, inCurrency, money, time } from "../../core/format.ts";
import type { DeliveryCosts, RestaurantCost } from "../../core/schema.ts";
import { t as hoursText } from "../../core/texts/desk-hours/index.ts";
import { t } from "../../core/texts/desk-rota/index.ts";
import { t as periodText } from "../../core/texts/periods/index.ts";
import { t as reportText } from "../../core/texts/reports/index.ts";
import { calendar, lengthOf } from "../../core/time/periods.ts";
import { HOUR_MS } from "../../core/time/shifts.ts";
import { Download } from "../../screens/money/download.tsx";
import { fileDays, filtersOf, PeriodChoice, periodOf } from "../../screens/money/period.tsx";
import { Empty } from "../../ui/empty.tsx";
import { FigureTable } from "../../ui/figures.tsx";
import { pages } from "../pages.ts";
import { Fresh } from "../parts/fresh.tsx";

const MOST_DAYS = 31;

const amount = (value: number) => money(inCurrency(value));
const COLUMNS: { name: () => string; of: (it: DeliveryCosts) => number; show?: typeof amount }[] = [
  { name: () => reportText("deliveries"), of: (it) => it.deliveries },
  { name: () => t("courier_minutes"), of: (it) => it.courier_minutes },
  { name: () => t("riding"), of: (it) => it.riding_minutes },
  { name: () => t("waiting"), of: (it) => it.waiting_minutes },
  { name: () => t("margin"), of: (it) => it.margin.amount, show: amount },
  { name: () => t("margin_an_hour"), of: (it) => it.margin_per_courier_hour.amount, show: amount },
];
const cellsOf = (costs: DeliveryCosts) => COLUMNS.map(({ of, show = count }) => show(of(costs)));

export const RestaurantCosts = () => {
  const period = periodOf(filtersOf(pages), "month");
  const { days } = period;
  const read = (format?: "csv") =>
    call("GET /v1/admin/restaurant-costs", { query: { ...days, format }, slow: true });
  return (
    <div class="money-page">
      <PeriodChoice of={period} />
      {lengthOf(days) > MOST_DAYS ? (
        <p class="money-note">{periodText("too_long", { count: MOST_DAYS })}</p>
      ) : (
        <section class="card stack">
          <div class="money-head">
            <h2>
              {t("what_costs")}: {calendar(days.from, "short", days.to)}
            </h2>
            <Download
              kind="quiet"
              name={`restaurant-costs-${fileDays(days)}.csv`}
              read={() => read("csv")}
            >
              {periodText("csv")}
            </Download>
          </div>
          <Fresh key={fileDays(days)} read={read}>
            {({ restaurants }) => <Costs of={restaurants} />}
          </Fresh>
          <p class="soft small">{t("costs_hint")}</p>
        </section>
      )}
    </div>
  );
};

const Costs = ({ of }: { of: RestaurantCost[] }) => {
  const order = useSignal({ at: 1, isRising: false });
  const opened = useSignal("");
  if (of.length === 0) return <Empty icon="chart" title={t("no_deliveries")} />;
  const { at, isRising } = order.value;
  const figure = COLUMNS[at - 1]?.of;
  const sorted = of.toSorted(
    (a, b) =>
      (isRising ? 1 : -1) *
      (figure ? figure(a.total) - figure(b.total) : a.name.localeCompare(b.name)),
  );
  const rowsOf = ({ restaurant_id: id, name, total, hours }: RestaurantCost) => {
    const isOpen = opened.value === id;
    const toggle = () => {
      opened.value = isOpen ? "" : id;
    };
    const head = (
      <button type="button" class="link" aria-expanded={isOpen} onClick={toggle}>
        <bdi>{name}</bdi>
      </button>
    );
    const byHour = hours.map(({ hour, costs }) => [
      <span key={hour} class="soft">
        {time(hour * HOUR_MS, "UTC")}
      </span>,
      ...cellsOf(costs),
    ]);
    return [[head, ...cellsOf(total)], ...(isOpen ? byHour : [])];
  };
  return (
    <FigureTable
      label={t("what_costs")}
      heads={[
        `${reportText("restaurant")} / ${hoursText("hour")}`,
        ...COLUMNS.map(({ name }) => name()),
      ]}
      rows={sorted.flatMap(rowsOf)}
      order={order.value}
      onSort={(next) => {
        order.value = { at: next, isRising: next === at ? !isRising : next === 0 };
      }}
    />
  );
};
