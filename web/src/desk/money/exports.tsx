/** The downloads for the accountant and for the tax office. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { t } from "../../core/texts/desk-city/index.ts";
import { t as ways } from "../../core/texts/desk-paying/index.ts";
import { today } from "../../core/time/periods.ts";
import { Download } from "../../screens/money/download.tsx";
import { fileDays, filtersOf, PeriodChoice, periodOf } from "../../screens/money/period.tsx";
import { explainLack, lackOf } from "../../screens/money/xml-lack.ts";
import { Field, useText } from "../../ui/forms/field.tsx";
import { pages } from "../pages.ts";
import { may } from "../rights.ts";

/** Longest wait for a file. The node reads the whole period for it. */
const within_ms = 30 * 60_000;

const SellerReport = () => {
  const years = [2, 1, 0].map((back) => Number(today().slice(0, 4)) - back);
  const taxNumber = useText();
  /** `year` is set if only some sellers lack details. */
  const lack = useSignal<{ text?: string; year?: number }>({});
  const xml = (year: number, only_complete?: true) => ({
    name: `sellers-${year}.xml`,
    read: () => {
      if (!only_complete) lack.value = {};
      const query = { year, tax_number: taxNumber.value, only_complete };
      return call("GET /v1/admin/seller-report/xml", { query, slow: true, within_ms });
    },
    onError: (error: unknown) => {
      const { sellers, count }: Record<string, unknown> = lackOf(error) ?? {};
      lack.value = Array.isArray(sellers)
        ? { year, text: ways("sellers_lack", { count: Number(count), names: sellers.join(", ") }) }
        : { text: explainLack(error) };
      return Boolean(lack.value.text);
    },
  });
  const { text, year: incomplete } = lack.value;
  return (
    <section class="card stack">
      <h2>{ways("sellers")}</h2>
      <p class="soft">{ways("sellers_about")}</p>
      <div class="side wrap">
        {years.map((year) => (
          <Download
            key={year}
            name={`sellers-${year}.csv`}
            read={() =>
              call("GET /v1/admin/seller-report", { query: { year }, slow: true, within_ms })
            }
          >
            {`${year} CSV`}
          </Download>
        ))}
      </div>
      <Field label={ways("tax_number")} value={taxNumber} maxLength={40} />
      <div class="side wrap">
        {years.map((year) => (
          <Download key={year} {...xml(year)}>
            {`${year} XML`}
          </Download>
        ))}
      </div>
      {text && (
        <p class="problem" role="alert">
          {text}
        </p>
      )}
      {incomplete && (
        <Download kind="quiet" {...xml(incomplete, true)}>
          {ways("without_them", { year: String(incomplete) })}
        </Download>
      )}
    </section>
  );
};

export const Exports = () => {
  const period = periodOf(filtersOf(pages), "last_month");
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
      <SellerReport />
    </div>
  );
};
