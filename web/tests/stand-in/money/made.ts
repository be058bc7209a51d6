/** Made-up papers, payouts and accounts. */

import type {
  OrderEarnings,
  PaperRow,
  PayoutAccount,
  PayoutShown,
  PreviewLine,
  RunView,
} from "../../../src/core/schema.ts";
import { couriers, idOf, minutesAgo, money, restaurants } from "../desk/made.ts";
import { madeOrder } from "../kitchen/orders.ts";

const WEEK_MINUTES = 7 * 24 * 60;
const dayOf = (minutes: number) => minutesAgo(minutes).slice(0, 10);

export const madePaper = (letter: string, more: Partial<PaperRow> = {}): PaperRow => ({
  paper_id: `doc_${letter}`,
  kind: "receipt",
  number: `${letter}1-2026-000123`,
  series: `${letter}1-2026`,
  sequence: 123,
  issued_at: minutesAgo(90),
  date: dayOf(90),
  seller: "restaurant",
  issuer: "Ramen del Puerto S.L.",
  total: money(2_200),
  tip: money(0),
  taxes: [],
  ...more,
});

const COMPANY = { seller: "platform", issuer: "Marisol Reparto S.L." } as const;

export const madePapers = (): PaperRow[] => [
  madePaper("C", { kind: "credit_note", corrects: "R1-2026-000123", total: money(-650) }),
  madePaper("R"),
  madePaper("S", { ...COMPANY, kind: "statement", total: money(84_084) }),
  madePaper("I", {
    ...COMPANY,
    kind: "commission_invoice",
    month: "2026-03-01",
    total: money(96_800),
    no_invoice: "details_missing",
  }),
];

export const madePayout = (weeks: number, more: Partial<PayoutShown> = {}): PayoutShown => ({
  payout_id: idOf("pot", weeks),
  payee: "res_1",
  name: "Ramen del Puerto",
  amount: money(84_084),
  cash: money(0),
  reason: `week ${13 - weeks}`,
  made_by: "acc_1",
  made_at: minutesAgo(weeks * WEEK_MINUTES),
  run_id: idOf("run", weeks),
  way: "sepa",
  state: "paid",
  through: dayOf(weeks * WEEK_MINUTES + 24 * 60),
  parts: [
    { kind: "dishes", amount: money(98_000) },
    { kind: "commission", amount: money(-19_600) },
    { kind: "tax", amount: money(9_800) },
    { kind: "commission_tax", amount: money(-4_116) },
  ],
  statement_id: (more.state ?? "paid") === "paid" ? "doc_S" : undefined,
  ...more,
});

export const madePayouts = (): PayoutShown[] => [
  madePayout(0, { state: "in_transit" }),
  madePayout(1),
  madePayout(2, { state: "failed", problem: "the account is closed" }),
];

export const madeAccount = (owner: string, more: Partial<PayoutAccount> = {}): PayoutAccount => ({
  owner,
  can_connect: owner.startsWith("res_"),
  commission_millionths: owner.startsWith("res_") ? 200_000 : undefined,
  has_own_commission: false,
  ...more,
});

export const AT_BANK = {
  way: "sepa",
  bank: { holder: "Ramen del Puerto S.L.", iban: "ES…1332" },
} as const;

const lineOf = (at: number, earned: number, more: Partial<PreviewLine>): PreviewLine => ({
  payee: restaurants[at]?.restaurant_id ?? "",
  name: restaurants[at]?.name ?? "",
  earned: money(earned),
  cash: money(0),
  amount: money(earned - (more.cash?.amount ?? 0)),
  ...more,
});

type Choices = { hasAccount: boolean; keep_cash: boolean; by_hand: boolean };

export const madeLines = ({ hasAccount, keep_cash, by_hand }: Choices): PreviewLine[] => {
  const unless = (obstacle: PreviewLine["obstacle"]): Partial<PreviewLine> =>
    by_hand ? { way: "by_hand" } : { obstacle };
  const sepa = hasAccount ? ({ way: "sepa" } as const) : unless("no_company_account");
  const courier = { payee: couriers[2]?.courier_id ?? "", name: "João Araújo" };
  return [
    lineOf(0, 84_084, sepa),
    lineOf(1, 51_200, { way: "connect" }),
    lineOf(2, 12_950, unless("no_account")),
    lineOf(3, 30_410, { obstacle: "on_hold", held_until: minutesAgo(-2_000) }),
    lineOf(0, 18_600, { ...courier, ...sepa, cash: money(keep_cash ? 0 : 2_629) }),
  ];
};

/** Counts the payouts of a run. */
export const madeRun = (payouts: PayoutShown[], more: Partial<RunView> = {}): RunView => {
  const failed = payouts.filter(({ state }) => state === "failed");
  const sumOf = (all: PayoutShown[]) => all.reduce((sum, { amount }) => sum + amount.amount, 0);
  return {
    run_id: idOf("run", 0),
    through: dayOf(24 * 60),
    reason: "week 13",
    made_by: "acc_1",
    made_at: minutesAgo(0),
    is_released: true,
    has_file: true,
    downloads: 0,
    ...more,
    total: money(sumOf(payouts) - sumOf(failed)),
    count: payouts.length,
    open: payouts.filter(({ state }) => state === "in_transit" || state === "refused").length,
    failed: failed.length,
    payouts,
  };
};

export const madeOrderEarnings = (order_id: string): OrderEarnings => ({
  order_id,
  seller: "restaurant",
  receipt: madeOrder("A1B2").receipt,
  menu_price: money(2_400),
  steps: [
    { step: "discount", amount: money(-200) },
    { step: "commission", amount: money(-400) },
    { step: "commission_tax", amount: money(-84) },
  ],
  earned: money(1_716),
  entries: [
    {
      entry: { at: minutesAgo(12_000), what: "order_ended", amount: money(1_716), parts: [] },
      payout: madePayout(1),
    },
  ],
  papers: [madePaper("R")],
});
