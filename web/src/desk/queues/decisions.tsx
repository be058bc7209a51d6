/** Requests for a review, proposals and reports, and the decisions about one person or restaurant. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { date } from "../../core/format.ts";
import type { DecisionTask } from "../../core/schema.ts";
import { t as companyText } from "../../core/texts/company/index.ts";
import { t as decisionText } from "../../core/texts/decisions/index.ts";
import { t } from "../../core/texts/desk-decisions/index.ts";
import { r } from "../../core/texts/reviews/index.ts";
import { now } from "../../core/time/clock.ts";
import { DecisionCard, decisionTitle } from "../../screens/decisions/card.tsx";
import { Photo } from "../../screens/photo.tsx";
import { Badge } from "../../ui/badge.tsx";
import { AnyOf } from "../../ui/forms/any-of.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { load } from "../now/overview.ts";
import { Cards } from "../parts/cards.tsx";
import { Choose } from "../parts/choose.tsx";
import { Deed, Explanation } from "../parts/deed.tsx";
import { useTold } from "../parts/live.ts";
import { openOver } from "../parts/over.ts";
import { useRows } from "../parts/rows.ts";
import { may, mayJudge } from "../rights.ts";
import { Evidence } from "./evidence.tsx";

type Answer = "made" | "dismissed" | "upheld" | "reversed";
type TaskProps = { task: DecisionTask; onDone: () => unknown };

const useDecisions = (query: { all?: boolean; subject?: string }) => {
  const rows = useRows<DecisionTask>(JSON.stringify(query), (cursor) =>
    call("GET /v1/admin/decisions", { query: { ...query, cursor } }),
  );
  useTold({ types: ["decision."] }, () => rows.again());
  return rows;
};

const TaskList = ({ rows }: { rows: ReturnType<typeof useDecisions> }) => (
  <Cards of={rows} empty={{ icon: "check", title: t("none") }}>
    {(task) => (
      <TaskCard
        key={task.decision.decision_id}
        task={task}
        onDone={() => Promise.all([rows.again(), load()])}
      />
    )}
  </Cards>
);

export const DecisionQueue = () => {
  const chosen = useSignal<string | undefined>("waiting");
  const options = (["waiting", "all"] as const).map((value) => ({ value, text: t(value) }));
  const rows = useDecisions({ all: chosen.value === "all" });
  return (
    <div class="stack">
      <Choose label={r("show")} value={chosen} options={options} />
      <TaskList rows={rows} />
    </div>
  );
};

export const DecisionsAbout = ({ subject }: { subject: string }) => {
  const rows = useDecisions({ subject });
  return rows.all?.length ? (
    <details>
      <summary>{companyText("decisions")}</summary>
      <TaskList rows={rows} />
    </details>
  ) : null;
};

const answersOf = ({
  decision: { state, content, kind },
  can_reverse,
  subject,
}: DecisionTask): Answer[] => {
  const id = kind === "report" ? undefined : subject;
  if (
    !mayJudge(content ? "support" : "operator", {
      account_id: id,
      courier_id: id,
      restaurant_id: id,
    })
  )
    return [];
  if (state === "proposed") return ["made", "dismissed"];
  if (state === "in_review") return ["reversed", "upheld"];
  return can_reverse ? ["reversed"] : [];
};

const actOf = ({ decision }: DecisionTask, state: Answer) =>
  t(decision.kind === "report" && state === "made" ? "hide" : state);

export const TaskCard = (props: TaskProps) => {
  const { decision, picture: hash } = props.task;
  return (
    <DecisionCard of={decision} evidence={<Evidence task={props.task} />}>
      {decision.state === "proposed" && decision.kind !== "report" && (
        <p class="note">{t("proposal")}</p>
      )}
      {hash && may("support") && (
        <Photo
          name={hash}
          label={decisionText("picture")}
          read={() => call("GET /v1/images/{hash}", { path: { hash }, query: { width: 640 } })}
        />
      )}
      <div class="side wrap">
        {answersOf(props.task).map((state) => (
          <Button key={state} onPress={() => openOver(<SettleDeed {...props} state={state} />)}>
            {actOf(props.task, state)}
          </Button>
        ))}
        {decision.answer_by && Date.parse(decision.answer_by) < now() && (
          <Badge kind="bad">{t("overdue")}</Badge>
        )}
      </div>
    </DecisionCard>
  );
};

const SettleDeed = ({ task, state, onDone }: TaskProps & { state: Answer }) => {
  const [words, toReporter] = [useText(), useText()];
  const also = useSignal<string[]>([]);
  const isReport = task.decision.kind === "report";
  const settle = async () => {
    const body = isReport
      ? { state, answer: toReporter.value, explanation: words.value }
      : { state, answer: words.value };
    // The task leaves the queue last, so that a failure keeps it there.
    for (const id of [...also.value, task.decision.decision_id])
      await call("POST /v1/admin/decisions/{id}/settle", { path: { id }, body });
    await onDone();
  };
  return (
    <Deed
      title={decisionTitle(task.decision)}
      what={t(`${state}_what`)}
      act={actOf(task, state)}
      done={r("decided")}
      bad={state === "made"}
      waits={(state === "made" || state === "upheld") && !words.value.trim()}
      onDo={settle}
    >
      {state !== "dismissed" && <Explanation value={words} />}
      {isReport && <Field label={t("to_reporter")} value={toReporter} lines={2} maxLength={2000} />}
      {state === "reversed" && (
        <Related
          task={task}
          values={also.value}
          onChange={(ids) => {
            also.value = ids;
          }}
        />
      )}
    </Deed>
  );
};

type Related = { task: DecisionTask; values: string[]; onChange: (ids: string[]) => void };

/** One incident can lead to several decisions, such as withheld pay and a ban. */
const Related = ({ task, ...choice }: Related) => {
  const options = (useDecisions({ subject: task.subject ?? "" }).all ?? [])
    .filter((it) => answersOf(it).includes("reversed"))
    .map((it) => it.decision)
    .filter((it) => it.applies && it.decision_id !== task.decision.decision_id)
    .map((it) => ({
      value: it.decision_id,
      text: [decisionTitle(it), it.order_number, date(it.at)].filter(Boolean).join(" · "),
    }));
  return options.length > 0 ? <AnyOf label={t("also")} options={options} {...choice} /> : null;
};

export const EndQuarantine = ({ id, onDone }: { id: string; onDone: () => unknown }) => {
  const act = t("end_quarantine");
  const end = async () => {
    await call("DELETE /v1/admin/couriers/{id}/quarantine", { path: { id } });
    await onDone();
  };
  return (
    <Button
      onPress={() => openOver(<Deed title={act} what={t("end_what")} act={act} onDo={end} />)}
    >
      {act}
    </Button>
  );
};
