/** One decision or report with its reason, as its subject and the desk see it. */

import type { ComponentChildren } from "preact";
import { date, money, taxRate, time } from "../../core/format.ts";
import type { DecisionView, ReportReason } from "../../core/schema.ts";
import { t } from "../../core/texts/decisions/index.ts";
import { r } from "../../core/texts/reviews/index.ts";
import { Badge } from "../../ui/badge.tsx";
import "./card.css";

export const decisionTitle = ({ kind, amount, content }: DecisionView): string =>
  [t(kind), amount && money(amount), content && t(content)].filter(Boolean).join(": ");

export const reportReason = (reason: ReportReason): string =>
  reason === "off_topic" ? t("report_other") : r(reason);

const stateOf = ({ kind, state, applies }: DecisionView): string => {
  if (kind === "report" && state !== "proposed") return t(state === "made" ? "hidden" : "stays");
  return t(!applies && (state === "made" || state === "upheld") ? "ended" : `state_${state}`);
};

/** Sentences that follow from the stored facts. */
const factsOf = (of: DecisionView): string => {
  const { effective_from: from, commission_millionths: rate } = of;
  const why =
    t.find(`why_${of.cause ?? of.measure ?? of.kind}`) ??
    (of.report_reason && reportReason(of.report_reason));
  return [
    why,
    from &&
      (rate == null ? t("new_rates") : t("new_rate", { date: date(from), rate: taxRate(rate) })),
    !(why || from || of.explanation) && t("unexplained"),
    of.points != null && t("points", { points: of.points }),
    of.until && of.applies && t("until", { date: `${date(of.until)}, ${time(of.until)}` }),
    of.lowers_score && of.applies && t("lowers_score"),
    of.amount && of.state === "reversed" && t(of.lowers_score ? "given_back" : "paid_back"),
  ]
    .filter(Boolean)
    .join(" ");
};

const Words = ({ label, text }: { label: string; text?: string | null }) =>
  text ? (
    <p class="decision-words">
      <b>{label}</b>
      <bdi>{text}</bdi>
    </p>
  ) : null;

/** `evidence` is for the desk. It replaces the sentences that are written for the subject. */
type DecisionCard = {
  of: DecisionView;
  evidence?: ComponentChildren;
  children?: ComponentChildren;
};

export const DecisionCard = ({ of, evidence, children }: DecisionCard) => {
  const facts = factsOf(of);
  const about = [
    date(of.at),
    of.restaurant_name,
    of.order_number && t("order", { number: of.order_number }),
    of.kind !== "report" && t(of.automatic ? "by_rule" : "by_person"),
  ];
  return (
    <article class="card stack" aria-label={decisionTitle(of)}>
      <header class="side wrap">
        <h2>{decisionTitle(of)}</h2>
        {(of.kind !== "commission" || !of.applies) && (
          <Badge kind={of.state === "reversed" ? "good" : of.answer_by ? "warm" : undefined}>
            {stateOf(of)}
          </Badge>
        )}
      </header>
      {evidence ?? (
        <>
          <p class="soft small">{about.filter(Boolean).join(" · ")}</p>
          {facts && <p>{facts}</p>}
          <Words label={t("reason")} text={of.explanation} />
        </>
      )}
      {of.content && <Words label={t(of.content)} text={of.content_text} />}
      <Words label={t("request")} text={of.request} />
      <Words label={t("answer")} text={of.answer} />
      {of.answer_by && <p class="soft">{t("answer_by", { date: date(of.answer_by) })}</p>}
      {children}
    </article>
  );
};
