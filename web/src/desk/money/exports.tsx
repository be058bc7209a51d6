/** The downloads for the accountant and for the tax office. */

import { call } from "../../core/api/nodes.ts";
import { t } from "../../core/texts/desk-city/index.ts";
import { t as ways } from "../../core/texts/desk-paying/index.ts";
import { today } from "../../core/time/periods.ts";
import { Download } from "../../screens/money/download.tsx";
import { fileDays, filtersOf, PeriodChoice, periodOf } from "../../screens/money/period.tsx";
import { pages } from "../pages.ts";
import { may } from "../rights.ts";

/** Longest wait for a file. The node reads the whole period for it. */
const within_ms = 30 * 60_000;

export const Exports = () => {
  const period = periodOf(filtersOf(pages), "last_month");
  const thisYear = Number(today().slice(0, 4));
  if (!may("operator")) return <p class="note">{t("only_operators")}</p>;
  return (
    <div class="money-page">
      <section class="card stack">
        <h2>{ways("month")}</h2>
        <p class="soft">{ways("month_about")}</p>
        <PeriodChoice of={period} />
        <div class="side wrap">
          <Download
            kind="main"
            name={`books-${fileDays(period.days)}.zip`}
            read={() =>
              call("GET /v1/admin/accountant", { query: period.days, slow: true, within_ms })
            }
          >
            {ways("get_month")}
          </Download>
          <Download
            kind="quiet"
            name={`tables-${fileDays(period.days)}.zip`}
            read={() => {
              const query = { ...period.days, tables_only: true };
              return call("GET /v1/admin/accountant", { query, slow: true, within_ms });
            }}
          >
            {ways("get_tables")}
          </Download>
        </div>
      </section>
      <section class="card stack">
        <h2>{ways("sellers")}</h2>
        <p class="soft">{ways("sellers_about")}</p>
        <div class="side wrap">
          {[thisYear - 2, thisYear - 1, thisYear].map((year) => (
            <Download
              key={year}
              name={`sellers-${year}.csv`}
              read={() =>
                call("GET /v1/admin/seller-report", { query: { year }, slow: true, within_ms })
              }
            >
              {String(year)}
            </Download>
          ))}
        </div>
      </section>
    </div>
  );
};
