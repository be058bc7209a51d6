/** Quality of restaurants and couriers, with the reasons for lost points and possible measures. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { count, date } from "../../core/format.ts";
import type { Action, Quality } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { t as own } from "../../core/texts/desk-order/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { useText } from "../../ui/forms/field.tsx";
import { pageOf } from "../pages.ts";
import { Deed, Reason } from "../parts/deed.tsx";
import { Tabled } from "../parts/listed.tsx";
import { endOf } from "../parts/local.ts";
import { openOver } from "../parts/over.ts";
import { PAGE, useRows } from "../parts/rows.ts";
import { Until } from "../parts/until.tsx";
import { mayJudge } from "../rights.ts";
import { nameOf, useRestaurants } from "./restaurants.ts";

const Score = ({ of }: { of: Quality["score"] }) => {
  if (of == null) return <span class="soft">–</span>;
  return <Badge kind={of < 450 ? "bad" : of < 600 ? "warm" : "good"}>{count(of)}</Badge>;
};

const Held = ({ of: { measure } }: { of: Quality }) =>
  measure ? (
    <Badge kind="bad">
      {say("measure", measure.action)}
      {measure.until && `, ${t("until")} ${date(measure.until)}`}
    </Badge>
  ) : null;

const worst = ({ parts }: Quality): string =>
  parts
    .filter(({ lost }) => lost > 0)
    .toSorted((a, b) => b.lost - a.lost)
    .map(({ part, lost }) => `${say("flaw", part)} −${lost}`)
    .join(", ");

export const QualityList = () => {
  useRestaurants();
  const kind = useSignal<"restaurant" | "courier">("restaurant");
  const rows = useRows<Quality>(kind.value, (cursor) =>
    call("GET /v1/admin/quality", { query: { kind: kind.value, cursor, limit: PAGE } }),
  );
  return (
    <div class="stack">
      <OneOf
        chips
        bare
        label={t("which")}
        value={kind.value}
        options={(["restaurant", "courier"] as const).map((value) => ({
          value,
          text: t(`${value}s`),
        }))}
        onChange={(value) => {
          kind.value = value;
        }}
      />
      <Tabled
        label={t("quality")}
        of={rows}
        empty={{ icon: "chart", title: t("no_quality"), text: t("no_score") }}
        keyOf={({ subject }) => subject}
        href={({ subject }) => pageOf(subject)}
        columns={[
          {
            text: t("name"),
            width: 1.5,
            show: ({ subject }) => <bdi>{nameOf(subject)}</bdi>,
          },
          { text: t("score"), width: "5rem", show: ({ score }) => <Score of={score} /> },
          { text: t("lost_for"), width: 2.5, show: worst },
          { text: t("measure"), show: (of) => <Held of={of} /> },
          { text: t("orders"), width: "5rem", number: true, show: ({ orders }) => count(orders) },
        ]}
      />
    </div>
  );
};

/** Quality score of one restaurant or courier with all its parts. */
export const QualityCard = ({ of, onDone }: { of: Quality; onDone: () => unknown }) => {
  const { score, orders, parts, window_days: days, measure, subject } = of;
  const concerned = { restaurant_id: subject, courier_id: subject };
  return (
    <section class="card stack">
      <header class="side wrap">
        <h2 class="grow">
          {t("quality")} <Score of={score} />
        </h2>
        <Held of={of} />
        {mayJudge("operator", concerned) && (
          <Button onPress={() => openOver(<MeasureDeed of={of} onDone={onDone} />)}>
            {t("take_measure")}
          </Button>
        )}
      </header>
      {measure?.reason && <bdi>{measure.reason}</bdi>}
      <p class="soft small">
        {score == null ? t("no_score") : t("orders_in_days", { count: orders, days })}
      </p>
      <ul class="flaws">
        {parts.map(({ part, count: flawed, lost, at_most: most }) => (
          <li key={part}>
            <span class="side">
              <span class="grow">{say("flaw", part)}</span>
              <span class="soft small">{count(flawed)}</span>
              <b class="number">−{count(lost)}</b>
            </span>
            <meter min={0} max={most} value={lost} aria-label={say("flaw", part)} />
          </li>
        ))}
      </ul>
      {of.kind === "restaurant" &&
        parts.some((it) => it.part === "unfulfilled" && it.count > 0) && (
          <p class="soft small">{own("lost_count_everywhere")}</p>
        )}
    </section>
  );
};

const ACTIONS: Action[] = ["warn", "limit", "pause", "hide", "clear"];

const MeasureDeed = ({ of, onDone }: { of: Quality; onDone: () => unknown }) => {
  const action = useSignal<Action | undefined>(undefined);
  const reason = useText();
  const until = useText();
  const { value } = action;
  const isCourier = of.kind === "courier";
  // Couriers do not appear in search results, so they cannot be hidden there.
  const options = ACTIONS.filter((one) => !(isCourier && one === "hide"));
  const act = async () => {
    const body = {
      action: value ?? "warn",
      reason: reason.value,
      until: value === "clear" ? undefined : endOf(until.value),
    };
    await call("POST /v1/admin/quality/{id}/action", { path: { id: of.subject }, body });
    await onDone();
  };
  return (
    <Deed
      title={t("take_measure")}
      what={value ? say(isCourier ? "courier" : "kitchen", value) : t("measure_what")}
      act={value ? say("do", value) : t("take_measure")}
      bad={value === "pause" || value === "hide"}
      done={t("decided")}
      waits={!(value && reason.value.trim())}
      onDo={act}
    >
      <OneOf
        chips
        label={t("measure")}
        value={value}
        options={options.map((one) => ({ value: one, text: say("do", one) }))}
        onChange={(one) => {
          action.value = one;
        }}
      />
      {value !== "clear" && <Until value={until} hint={t("until_taken_back")} />}
      <Reason value={reason} hint={t("reason_for_them")} />
    </Deed>
  );
};
