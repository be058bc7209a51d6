/** Finds the desk's pages by their titles, their usual words and the names of their settings. */

import { t as companyText } from "../../core/texts/company/index.ts";
import { t } from "../../core/texts/desk-city/index.ts";
import { en } from "../../core/texts/desk-find/en.ts";
import { t as words } from "../../core/texts/desk-find/index.ts";
import { t as hoursText } from "../../core/texts/desk-hours/index.ts";
import { t as moneyText } from "../../core/texts/desk-money/index.ts";
import { t as openingText } from "../../core/texts/desk-opening/index.ts";
import { t as payingText } from "../../core/texts/desk-paying/index.ts";
import { say } from "../../core/texts/desk-terms/index.ts";
import { t as paperText } from "../../core/texts/papers/index.ts";
import { t as payoutText } from "../../core/texts/payouts/index.ts";
import { r } from "../../core/texts/reviews/index.ts";
import { bestName } from "./match.ts";

const MOST = 5;

/** Settings of each page, by the names of their labels. */
const FIELDS: Record<string, string> = {
  part_settings: `commission_millionths claim_answer_ms claim_limit tip_ms courier_base courier_per_km
    callout_fee offer_ms quote_ms pay_by_ms accept_ms substitution_ms no_courier_ms pin_from
    alert_push_ms alert_operators_ms`,
  part_policy: `late_cancel_ms no_courier_cancel_ms commission_back_millionths
    courier_loss_millionths tip_limit_millionths`,
  part_fees: "base included_m per_100m free_from service small_below small_fee bag peaks",
  part_dispatch: "refuse_without_courier road_fees orders portions to_restaurant_m to_door_m",
  part_selling:
    "seller commission_class cash tax_invoices unconfirmed_cash_limit uncollected_allowance",
  part_taxes: "classes fees_class included",
};

/** Sections with pages: the name in the menu, the parts, and the texts that have their titles. */
const SECTIONS = {
  queue: ["queues", "complaints fraud appeals reviews messages approvals unsettled", [t, r]],
  list: ["people", "restaurants couriers quality bans roles", [t]],
  finance: [
    "money",
    "reports costs payouts cash papers balances books exports",
    [moneyText, payoutText, paperText, payingText, t],
  ],
  part: [
    "city",
    `opening zones dispatch settings policy holidays fees taxes selling paying coupons ranking
    country day_start nodes integrations languages rules audit`,
    [t],
  ],
  step: [
    "opening",
    "company support legal payments messages map backup keys second_factor",
    [openingText, companyText],
  ],
} as const;

/** `key` is the name of the address, and after `_` its part or its step of the checklist. */
export type DeskPage = { key: string; title: string; section?: string };

export const allPages = (): DeskPage[] => [
  ...(["now", "orders", "plans"] as const).map((key) => ({
    key,
    title: t(key),
  })),
  { key: "hours", title: hoursText("rota"), section: t("plans") },
  { key: "worked", title: hoursText("worked"), section: t("plans") },
  { key: "account", title: t("my_account") },
  ...(["part", "finance", "list", "queue", "step"] as const).flatMap((name) => {
    const [section, parts, texts] = SECTIONS[name];
    return parts.split(/\s+/).map((part) => ({
      key: `${name}_${part}`,
      title: texts.map((it) => it.find(part)).find(Boolean) ?? part,
      section: t(section),
    }));
  }),
];

/** Returns the best pages first. `name` is the word or setting that fits. */
export const findPages = (typed: string): (DeskPage & { name: string })[] =>
  allPages()
    .flatMap((page) => {
      const fields = FIELDS[page.key]?.split(/\s+/).map((it) => say("field", it)) ?? [];
      // Many operators type the trade's English words, whatever their language.
      const english: Record<string, string> = en;
      const usual = `${words.find(page.key)}, ${english[page.key]}`.split(", ");
      const best = bestName(typed, [page.title, ...usual, ...fields]);
      return best ? { ...page, ...best } : [];
    })
    .sort((a, b) => b.score - a.score)
    .filter(({ score }, at, [first]) => at < MOST && score >= 0.6 * (first?.score ?? 0));
