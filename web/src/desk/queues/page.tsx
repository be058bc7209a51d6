/** Lists of open decisions: complaints, fraud, messages, approvals and payments. */

import { useEffect } from "preact/hooks";
import type { Counts } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { r } from "../../core/texts/reviews/index.ts";
import { Lost } from "../../screens/lost.tsx";
import { load, overview } from "../now/overview.ts";
import { pages } from "../pages.ts";
import { Later } from "../parts/later.tsx";
import { useTold } from "../parts/live.ts";
import { Parts } from "../parts/parts.tsx";
import { Approvals } from "./approvals.tsx";
import { Complaints } from "./complaints.tsx";

const QUEUES = {
  complaints: { page: Complaints, count: ({ claims }: Counts) => claims },
  fraud: { page: () => <Later page="Fraud" />, count: ({ fraud_cases }: Counts) => fraud_cases },
  appeals: { page: () => <Later page="DecisionQueue" />, count: (of: Counts) => of.decisions ?? 0 },
  reviews: {
    page: () => <Later page="Reviews" />,
    count: (of: Counts) => of.reported_reviews ?? 0,
  },
  messages: {
    page: () => <Later page="Messages" />,
    count: ({ failed_notices }: Counts) => failed_notices,
  },
  approvals: {
    page: Approvals,
    count: (of: Counts) => of.couriers_unapproved + of.restaurants_unapproved,
  },
  unsettled: { page: () => <Later page="Unsettled" />, count: () => 0 },
} as const;
type Queue = keyof typeof QUEUES;
const NAMES = Object.keys(QUEUES) as Queue[];

/** Total number of open decisions in all lists. */
export const waiting = (counts: Counts | undefined): number =>
  counts ? NAMES.reduce((sum, name) => sum + QUEUES[name].count(counts), 0) : 0;

/** Address of the first list with open decisions. */
export const firstWaiting = (counts: Counts | undefined): string => {
  const part = counts && NAMES.find((name) => QUEUES[name].count(counts) > 0);
  return part ? pages.to("queue", { part }) : pages.to("queues");
};

const EVENTS = ["claim.", "decision.", "rating.", "fraud.", "courier.", "restaurant."];

/** Keeps the numbers of open decisions in the menu current, on pages that do not load them. */
export const useCounts = (isWanted: boolean) => {
  const count = async () => {
    if (isWanted) await load();
  };
  useEffect(() => void count(), [isWanted]);
  useTold({ types: EVENTS }, count);
};

export const QueuesPage = ({ part = "complaints" }: { part?: string }) => {
  const open = NAMES.find((name) => name === part);
  if (!open) return <Lost start={pages.to("queues")} />;
  const { counts } = overview().value ?? {};
  const parts = NAMES.map((name) => ({
    name,
    text: name === "reviews" ? r(name) : t(name),
    href: pages.to("queue", { part: name }),
    count: counts && QUEUES[name].count(counts),
  }));
  const { page: Page } = QUEUES[open];
  return (
    <Parts label={t("queues")} parts={parts} open={open}>
      <Page />
    </Parts>
  );
};
