/**
 * Ledger of the city: every movement of money between customers, restaurants, couriers and the
 * platform.
 */

import { useComputed } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { day, money, time } from "../../core/format.ts";
import type { LedgerRow } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-city/index.ts";
import { say } from "../../core/texts/desk-terms/index.ts";
import { t as periodText } from "../../core/texts/periods/index.ts";
import { instantsOf } from "../../core/time/periods.ts";
import { Download } from "../../screens/money/download.tsx";
import { fileDays, filtersOf, PeriodChoice, periodOf } from "../../screens/money/period.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { pageOf, pages } from "../pages.ts";
import { Choose } from "../parts/choose.tsx";
import { Tabled } from "../parts/listed.tsx";
import { PAGE, useRows } from "../parts/rows.ts";
import { shortOf } from "../parts/short.ts";
import { nameOf, useRestaurants } from "../people/restaurants.ts";
import { OWN } from "./payable.ts";

/** Converts the search text to a filter: an order, or an account of the ledger. */
const about = (text: string) => {
  if (text === "") return {};
  return text.startsWith("ord_") ? { order_id: text } : { holder: text };
};

const holderOf = (holder: string) => {
  const page = pageOf(holder.replace("cash:", ""));
  return page ? <a href={page}>{nameOf(holder.replace("cash:", ""))}</a> : say("holder", holder);
};

export const Books = () => {
  const [typed, account, id] = [useText(), useText(), useText()];
  const wanted = useComputed(() => account.value || id.value);
  const accounts = OWN.map((value) => ({ value, text: say("holder", value) }));
  useRestaurants();
  const period = periodOf(filtersOf(pages), "today");
  const subject = about(wanted.value);
  // An order has few entries, which are shown whatever their date.
  const query = subject.order_id ? subject : { ...subject, ...instantsOf(period.days) };
  const rows = useRows<LedgerRow>(JSON.stringify(query), (cursor) =>
    call("GET /v1/admin/ledger", { query: { ...query, cursor, limit: PAGE } }),
  );
  const readTable = () =>
    call("GET /v1/admin/ledger", { query: { ...query, format: "csv" }, slow: true });
  return (
    <div class="money-page">
      {!subject.order_id && <PeriodChoice of={period} />}
      <form
        class="side wrap end"
        onSubmit={(event) => {
          event.preventDefault();
          id.value = typed.value.trim();
          account.value = "";
        }}
      >
        <Choose
          label={t("account")}
          value={account}
          options={[{ value: "", text: t("only_all") }, ...accounts]}
        />
        <div class="grow">
          <Field
            label={t("books_of")}
            value={typed}
            placeholder="ord_…, res_…, cou_…"
            autocomplete="off"
          />
        </div>
        <Download name={`ledger-${fileDays(period.days)}.csv`} read={readTable}>
          {periodText("csv")}
        </Download>
      </form>
      <Tabled
        label={t("books")}
        of={rows}
        keyOf={({ place }) => place}
        empty={{ icon: "list", title: t("no_entries"), text: t("books_empty") }}
        columns={[
          { text: t("when"), show: ({ at }) => `${day(at)}, ${time(at)}` },
          { text: t("what"), width: 1.3, show: ({ what }) => say("ledger", what) },
          {
            text: t("order"),
            width: "4.5rem",
            show: ({ order_id: id }) => id && <a href={pageOf(id)}>{shortOf(id)}</a>,
          },
          {
            text: t("postings"),
            width: 3,
            show: ({ postings }) => (
              <ul class="postings">
                {postings.map(({ holder, kind, amount }) => (
                  <li key={`${holder}${kind}${amount.amount}`} class="side">
                    <span class="grow">
                      {holderOf(holder)} <span class="soft">{say("posting", kind)}</span>
                    </span>
                    <span class="number">{money(amount)}</span>
                  </li>
                ))}
              </ul>
            ),
          },
        ]}
      />
    </div>
  );
};
