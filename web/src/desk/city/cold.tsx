/** Line about cold storage: what has moved there, and why it fails. */

import { count, date } from "../../core/format.ts";
import type { ColdStatus } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-city/index.ts";
import { Badge } from "../../ui/badge.tsx";
import { ServerText } from "../parts/server-text.tsx";

export const ColdStorage = ({ of }: { of: ColdStatus }) => {
  const problems = [of.problem, of.node_problem];
  const holds = t("cold_holds", {
    days: count(of.after_days),
    orders: count(of.stored.orders),
    size: count(of.bytes / 1e6, 1),
  });
  return (
    <section class="card side wrap">
      <div class="grow">
        <h2>{t("cold")}</h2>
        <p class="soft">
          {of.places.length > 0 ? holds : t("cold_none")}
          {of.moved_at && ` ${t("cold_moved_at", { date: date(of.moved_at) })}`}
        </p>
        <ServerText of={problems} />
      </div>
      {problems.some(Boolean) && <Badge kind="bad">{t("cold_fails")}</Badge>}
    </section>
  );
};
