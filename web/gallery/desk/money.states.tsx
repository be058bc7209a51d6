import { untracked } from "@preact/signals";
import type { ComponentChild } from "preact";
import { CountryPage } from "../../src/desk/city/country.tsx";
import { DayStartPage } from "../../src/desk/city/day-start.tsx";
import { PayingPage } from "../../src/desk/city/paying.tsx";
import { SellingPage } from "../../src/desk/city/selling.tsx";
import { PayeeMoney } from "../../src/desk/money/cards.tsx";
import { MoneyPage } from "../../src/desk/money/page.tsx";
import { PayoutDetails } from "../../src/desk/money/payout.tsx";
import { RunDeed } from "../../src/desk/money/preview.tsx";
import { Run } from "../../src/desk/money/run.tsx";
import { pages } from "../../src/desk/pages.ts";
import { money, restaurants } from "../../tests/stand-in/desk/made.ts";
import { madeLines, madePayout, madeRun } from "../../tests/stand-in/money/made.ts";
import type { States } from "../states.ts";
import { atWork, SIZE } from "./at-work.tsx";

const nothing = () => {};
const inDesk = (child: () => ComponentChild, over?: ComponentChild) => () =>
  atWork("operator", { title: "Finances", open: 5, over }, child);

const part = (name: string, query = "") =>
  inDesk(() => {
    const address = `${location.pathname}?${query}`;
    untracked(() => location.search.includes("page=") && pages.go(address, "replace"));
    return <MoneyPage part={name} />;
  });

const refused = madePayout(4, {
  name: "Casa Marisol",
  way: "connect",
  state: "refused",
  problem: "balance_insufficient",
});
const payouts = [
  madePayout(0, { state: "in_transit" }),
  madePayout(1, { name: "Horno de la Lonja", way: "connect" }),
  madePayout(3, { name: "João Araújo", way: "by_hand", state: "in_transit" }),
  refused,
];
const choices = { keep_cash: false, by_hand: true };
const lines = madeLines({ ...choices, hasAccount: true });
const preview = { through: "2026-03-29", upto: 1, total: money(164_205), lines };

export const MONEY = {
  "report of last week": part("reports", "period=last_week"),
  "report of yesterday": part("reports", "period=yesterday"),
  "report of a year": part("reports", "from=2025-01-01&to=2025-12-31"),
  payouts: part("payouts"),
  run: inDesk(() => <Run of={madeRun(payouts)} onChange={nothing} />),
  cash: part("cash"),
  papers: part("papers"),
  balances: part("balances"),
  "day-start": inDesk(() => <DayStartPage />),
  country: inDesk(() => <CountryPage />),
  selling: inDesk(() => <SellingPage />),
  paying: inDesk(() => <PayingPage />),
  exports: part("exports"),
  "of a restaurant": inDesk(() => <PayeeMoney id={restaurants[0]?.restaurant_id ?? ""} />),
  confirmation: inDesk(
    () => null,
    <RunDeed of={{ ...preview, follows_restore: true }} choices={choices} onOld={nothing} />,
  ),
  "refused transfer": inDesk(() => null, <PayoutDetails of={refused} onChange={nothing} />),
};

const states: States = { title: "Finances", alone: true, size: SIZE, states: MONEY };
export default states;
