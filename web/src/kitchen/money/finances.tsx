/** Tabs about the restaurant's money: sales, single orders, payouts and papers. */

import { answer } from "../../core/api/nodes.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { t as paperText } from "../../core/texts/papers/index.ts";
import { t as payoutText } from "../../core/texts/payouts/index.ts";
import { t as reportText } from "../../core/texts/reports/index.ts";
import { PaperSearch } from "../../screens/money/paper-search.tsx";
import { filtersOf, PeriodChoice, periodOf } from "../../screens/money/period.tsx";
import { SalesReport } from "../../screens/money/report.tsx";
import { Tabs } from "../../ui/layout/tabs.tsx";
import { pages } from "../pages.ts";
import { here } from "../shift/tablet.ts";
import { EarningsPage } from "./earnings-page.tsx";
import { PayoutsPage } from "./payouts-page.tsx";
import "./finances.css";

const SalesPage = () => {
  const period = periodOf(filtersOf(pages), "week");
  return (
    <div class="money-page">
      <PeriodChoice of={period} />
      <SalesReport
        subject={here().id}
        days={period.days}
        read={(query) => answer("GET /v1/restaurant/{id}/report", { path: here(), query })}
      />
    </div>
  );
};

const PapersPage = () => (
  <PaperSearch
    subject={here().id}
    filters={filtersOf(pages)}
    read={(query) => answer("GET /v1/restaurant/{id}/papers", { path: here(), query, slow: true })}
  />
);

const TABS = {
  sales: { page: SalesPage, text: () => reportText("sales") },
  earnings: { page: EarningsPage, text: () => m("way_earnings") },
  payouts: { page: PayoutsPage, text: () => payoutText("payouts") },
  papers: { page: PapersPage, text: () => paperText("papers") },
};
type Tab = keyof typeof TABS;

export const isFinances = (page: string): page is Tab => Object.hasOwn(TABS, page);

export const Finances = () => {
  const { name } = pages.now.value;
  const open = isFinances(name) ? name : "sales";
  const Page = TABS[open].page;
  return (
    <div class="finances">
      <Tabs
        label={m("way_sales")}
        tabs={(Object.keys(TABS) as Tab[]).map((tab) => ({ name: tab, text: TABS[tab].text() }))}
        open={open}
        onOpen={(tab) => pages.go(pages.to(tab), "replace")}
      >
        <Page />
      </Tabs>
    </div>
  );
};
