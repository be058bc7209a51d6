/** Sales report of a period: key figures, then charts and tables. Owners get no fees and profit. */

import type { Done } from "../../core/api/nodes.ts";
import { useContent } from "../../core/api/store.ts";
import { count, money, percent } from "../../core/format.ts";
import type { Report, ReportFigures } from "../../core/schema.ts";
import { t as periodText } from "../../core/texts/periods/index.ts";
import { t } from "../../core/texts/reports/index.ts";
import { t as shop } from "../../core/texts/shops/index.ts";
import { calendar, type Days, daysBefore, lengthOf } from "../../core/time/periods.ts";
import { Empty } from "../../ui/empty.tsx";
import { type KeyFigure, KeyFigures } from "../../ui/figures.tsx";
import { Shown } from "../shown.tsx";
import { Download } from "./download.tsx";
import { negative } from "./parts.ts";
import { fileDays } from "./period.tsx";
import {
  ByDay,
  Dishes,
  Earned,
  Kinds,
  Profit,
  Restaurants,
  Taxes,
  Times,
  Ways,
} from "./report-cards.tsx";
import "./money.css";

type Table = "days" | "restaurants" | "taxes" | "dishes" | "kinds";
type Read = (query: Days & { format?: "csv"; table?: Table }) => Promise<Done<unknown>>;

type SalesReport = {
  /** Id of the restaurant, or another word for the whole city. */
  subject: string;
  days: Days;
  read: Read;
  /** Address of the report of one restaurant. */
  pageOf?: (restaurant: string) => string;
};

const nameOf = (subject: string, days: Days) => `report/${subject}/${fileDays(days)}`;
const reader = (read: Read, days: Days) => () => read(days) as Promise<Done<Report>>;

export const SalesReport = (props: SalesReport) => {
  const { subject, days, read, pageOf } = props;
  const name = nameOf(subject, days);
  const csv = (table: Table, title: string) => (
    <Download
      kind="quiet"
      label={`${periodText("csv")}: ${title}`}
      name={`sales-${table}-${fileDays(days)}.csv`}
      read={async () => (await read({ ...days, format: "csv", table })).value}
    >
      CSV
    </Download>
  );
  return (
    <Shown<Report> key={name} name={name} read={reader(read, days)}>
      {(report) => (
        <>
          <h2>{calendar(report.from, "long", report.to)}</h2>
          {!report.is_complete && <p class="money-note">{t("incomplete")}</p>}
          {isEmpty(report) ? (
            <Empty icon="chart" title={t("nothing")}>
              {t("counted")}
            </Empty>
          ) : (
            <>
              <Doubts count={report.total.platform?.employees?.shifts_to_check ?? 0} />
              <KeyFigures of={keyFiguresOf(report.total, props)} />
              <ByDay of={report} tools={csv("days", t("by_day"))} />
              {report.restaurants.length > 0 && (
                <Restaurants
                  of={report}
                  pageOf={pageOf}
                  tools={csv("restaurants", t("restaurants"))}
                />
              )}
              {report.total.platform?.employees && (
                <p class="soft small">
                  {t("employees_about", { amount: money(report.total.platform.employees.cost) })}
                </p>
              )}
              <div class="money-pair">
                <div class="money-page">
                  <Profit of={report} />
                  <Earned of={report} />
                  <Ways of={report} />
                  <Kinds of={report} tools={csv("kinds", shop("kinds"))} />
                </div>
                <div class="money-page">
                  <Taxes of={report} tools={csv("taxes", t("taxes"))} />
                  <Dishes of={report} tools={csv("dishes", t("dishes"))} />
                </div>
              </div>
              <Times of={report} />
              <p class="soft small">{t("counted")}</p>
            </>
          )}
        </>
      )}
    </Shown>
  );
};

const Doubts = ({ count }: { count: number }) =>
  count > 0 ? <p class="money-note">{t("shifts_to_check", { count })}</p> : null;

const isEmpty = ({ total, taxes }: Report) =>
  taxes.length === 0 &&
  [total.orders, total.cancelled, total.restaurant_earnings.amount, total.platform?.margin.amount]
    .map(Boolean)
    .every((isSet) => !isSet);

/** Change of the sales since an earlier period. Nothing if that had none. */
const Change = ({ subject, days, read, sales }: SalesReport & { sales: number }) => {
  const earlier = useContent(nameOf(subject, days), reader(read, days)).value;
  const before = earlier?.is_complete ? earlier.total.sales.amount : 0;
  if (before <= 0) return null;
  const change = `${sales < before ? "−" : "+"}${percent(Math.abs(sales / before - 1))}`;
  const style = days.from === days.to ? "weekday" : lengthOf(days) > 31 ? "long" : "short";
  const period = calendar(days.from, style, days.to);
  return <span class="money-below">{t("change", { change, period })}</span>;
};

const keyFiguresOf = (total: ReportFigures, asked: SalesReport): KeyFigure[] => {
  const { sales, orders, cancelled, refunds, platform } = total;
  const before = daysBefore(asked.days);
  const isLoss = platform != null && platform.margin.amount < 0;
  return [
    {
      name: t("sales"),
      value: money(sales),
      about: (
        <>
          {t("sales_about")}
          {before && <Change {...asked} days={before} sales={sales.amount} />}
        </>
      ),
    },
    platform
      ? {
          name: t(isLoss ? "loss" : "profit"),
          value: money(isLoss ? negative(platform.margin) : platform.margin),
          about: t(asked.subject === "city" ? "profit_about" : "profit_of_one"),
          isBad: isLoss,
        }
      : { name: t("earned"), value: money(total.restaurant_earnings), about: t("earned_about") },
    {
      name: t("orders"),
      value: count(orders),
      about: cancelled > 0 && t("cancelled", { count: cancelled }),
    },
    {
      name: t("average"),
      value: orders > 0 ? money({ ...sales, amount: Math.round(sales.amount / orders) }) : "–",
    },
    { name: t("refunds"), value: money(refunds), about: t("refunds_about") },
  ];
};
