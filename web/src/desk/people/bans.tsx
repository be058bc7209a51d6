/** List of current bans of people, restaurants, couriers, devices and cards. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { date } from "../../core/format.ts";
import type { Ban } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { OneOf } from "../../ui/forms/choice.tsx";
import { pageOf } from "../pages.ts";
import { Tabled } from "../parts/listed.tsx";
import { useTold } from "../parts/live.ts";
import { PAGE, useRows } from "../parts/rows.ts";
import type { Column } from "../parts/table.tsx";
import { may } from "../rights.ts";
import { BanActs } from "./ban.tsx";
import { nameOf } from "./restaurants.ts";

const KINDS = ["account", "restaurant", "courier", "device", "card"] as const;

export const Bans = () => {
  const kind = useSignal<(typeof KINDS)[number]>("account");
  const rows = useRows<Ban>(kind.value, (cursor) =>
    call("GET /v1/admin/bans", { query: { kind: kind.value, cursor, limit: PAGE } }),
  );
  const again = () => rows.again();
  useTold({ types: ["account.", "restaurant.", "courier.", "mark."] }, again);
  const columns: Column<Ban>[] = [
    { text: say("kind", kind.value), show: ({ subject }) => nameOf(subject) },
    { text: t("reason"), width: 2.5, show: ({ reason }) => <bdi>{reason}</bdi> },
    { text: t("since_when"), width: "9.5rem", show: ({ banned_at: at }) => date(at) },
    {
      text: t("until"),
      width: "9.5rem",
      show: ({ expires_at: at }) => (at ? date(at) : t("for_good_short")),
    },
    { text: t("appeal"), width: 2, show: ({ appeal }) => appeal && <bdi>{appeal}</bdi> },
  ];
  if (may("support")) {
    columns.push({
      text: t("decide"),
      width: "19rem",
      acts: true,
      show: (ban) => <BanActs ban={ban} onDone={again} />,
    });
  }
  return (
    <div class="stack">
      <OneOf
        chips
        bare
        label={t("which")}
        value={kind.value}
        options={KINDS.map((value) => ({ value, text: say("kind", value) }))}
        onChange={(value) => {
          kind.value = value;
        }}
      />
      <Tabled
        label={t("bans")}
        of={rows}
        columns={columns}
        keyOf={({ subject }) => subject}
        href={({ subject }) => pageOf(subject)}
        empty={{ icon: "shield", title: t("nobody_banned"), text: t("nobody_banned_more") }}
      />
    </div>
  );
};
