/** Pages about the city's money: reports, payouts, cash, papers, balances and the ledger. */

import { answer } from "../../core/api/nodes.ts";
import type { PaperRow } from "../../core/schema.ts";
import { t as cityText } from "../../core/texts/desk-city/index.ts";
import { t } from "../../core/texts/desk-money/index.ts";
import { t as ways } from "../../core/texts/desk-paying/index.ts";
import { t as paperText } from "../../core/texts/papers/index.ts";
import { t as payoutText } from "../../core/texts/payouts/index.ts";
import { t as reportText } from "../../core/texts/reports/index.ts";
import { Lost } from "../../screens/lost.tsx";
import { PaperSearch } from "../../screens/money/paper-search.tsx";
import { filtersOf, PeriodChoice, periodOf } from "../../screens/money/period.tsx";
import { SalesReport } from "../../screens/money/report.tsx";
import { Select } from "../../ui/forms/select.tsx";
import { pages } from "../pages.ts";
import { Parts } from "../parts/parts.tsx";
import { knownRestaurants, nameOf, useRestaurants } from "../people/restaurants.ts";
import { useCompanies } from "./accounts.ts";
import { Balances } from "./balances.tsx";
import { Books } from "./books.tsx";
import { CashPage } from "./cash.tsx";
import { RestaurantCosts } from "./costs.tsx";
import { Exports } from "./exports.tsx";
import { owedCount } from "./owed.ts";
import { PayoutsPage } from "./payouts.tsx";

const filters = filtersOf(pages);

const RestaurantFilter = () => {
  useRestaurants();
  const all = knownRestaurants().map(({ restaurant_id: value, name: text }) => ({ value, text }));
  const id = filters.get("restaurant");
  return (
    <>
      <Select
        label={reportText("restaurant")}
        value={id ?? ""}
        options={[{ value: "", text: reportText("all_restaurants") }, ...all]}
        onChange={(restaurant) => filters.set({ restaurant, payee: "" })}
      />
      {id && <CompanyFilter id={id} />}
    </>
  );
};

const CompanyFilter = ({ id }: { id: string }) => {
  const all = useCompanies(id).map(({ payee, legal_name }) => ({
    value: payee,
    text: legal_name || payee,
  }));
  if (all.length === 0) return null;
  return (
    <Select
      label={t("which_company")}
      value={filters.get("payee") ?? ""}
      options={[{ value: "", text: t("all_companies") }, ...all]}
      onChange={(payee) => filters.set({ payee })}
    />
  );
};

const Reports = () => {
  const period = periodOf(filters, "week");
  const [restaurant_id, payee] = [filters.get("restaurant"), filters.get("payee")];
  const kept = Object.fromEntries(pages.now.value.query);
  return (
    <div class="money-page">
      <PeriodChoice of={period} />
      <div class="money-filters">
        <RestaurantFilter />
      </div>
      <SalesReport
        subject={payee ? `company/${payee}` : (restaurant_id ?? "city")}
        days={period.days}
        read={(query) =>
          answer("GET /v1/admin/report", { query: { ...query, restaurant_id, payee } })
        }
        pageOf={(restaurant) => pages.to("money", {}, { ...kept, restaurant })}
      />
    </div>
  );
};

/** Names the issuer of a paper, and its recipient or else the restaurant that it concerns. */
const partyOf = ({ issuer, recipient, seller, restaurant_id: id }: PaperRow) => {
  const restaurant = id && (seller === "platform" || !issuer) && nameOf(id);
  return [issuer, recipient || restaurant].filter(Boolean).join(" · ");
};

const Papers = () => {
  const [restaurant_id, payee] = [filters.get("restaurant"), filters.get("payee")];
  return (
    <PaperSearch
      subject={payee ? `company/${payee}` : (restaurant_id ?? "city")}
      filters={filters}
      partyOf={partyOf}
      read={(query) =>
        answer("GET /v1/admin/papers", { query: { ...query, restaurant_id, payee }, slow: true })
      }
    >
      <RestaurantFilter />
    </PaperSearch>
  );
};

const PARTS = {
  reports: { page: Reports, text: () => t("reports") },
  costs: { page: RestaurantCosts, text: () => t("costs") },
  payouts: { page: PayoutsPage, text: () => payoutText("payouts") },
  cash: { page: CashPage, text: () => t("cash") },
  papers: { page: Papers, text: () => paperText("papers") },
  balances: { page: Balances, text: () => t("balances") },
  books: { page: Books, text: () => cityText("books") },
  exports: { page: Exports, text: () => ways("exports") },
};
const NAMES = Object.keys(PARTS) as (keyof typeof PARTS)[];

export const MoneyPage = ({ part = "reports" }: { part?: string }) => {
  const open = NAMES.find((name) => name === part);
  if (!open) return <Lost start={pages.to("money")} />;
  const Page = PARTS[open].page;
  const parts = NAMES.map((name) => ({
    name,
    text: PARTS[name].text(),
    href: pages.to("finance", { part: name }),
    count: name === "cash" ? owedCount.value : undefined,
  }));
  return (
    <Parts label={cityText("money")} parts={parts} open={open}>
      <Page key={open} />
    </Parts>
  );
};
