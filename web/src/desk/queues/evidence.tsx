/** Facts of a decision for the operator who must answer it: who decided, why, and on what. */

import { answer } from "../../core/api/nodes.ts";
import { count, date, taxRate, time } from "../../core/format.ts";
import type { DecisionTask, Order } from "../../core/schema.ts";
import { t as decisionText } from "../../core/texts/decisions/index.ts";
import { t as desk } from "../../core/texts/desk/index.ts";
import { t } from "../../core/texts/desk-decisions/index.ts";
import { reportReason } from "../../screens/decisions/card.tsx";
import { Shown } from "../../screens/shown.tsx";
import { Opens } from "../../ui/layout/opens.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { Claims } from "../order/claims.tsx";
import { Timeline } from "../order/timeline.tsx";
import { pageOf, pages } from "../pages.ts";
import { Facts } from "../parts/facts.tsx";
import { shortOf } from "../parts/short.ts";

const moment = (at: string) => `${date(at)}, ${time(at)}`;
const words = (text?: string | null) => (text ? <bdi class="decision-words">{text}</bdi> : null);

const causeOf = ({ decision: of, score }: DecisionTask) => {
  if (score != null) return t("faked_positions", { score });
  if (of.report_reason) return reportReason(of.report_reason);
  if (of.kind === "fraud")
    return <a href={pages.to("queue", { part: "fraud" })}>{desk("fraud")}</a>;
  return decisionText.find(`why_${of.cause ?? of.measure}`);
};

export const Evidence = ({ task }: { task: DecisionTask }) => {
  const { decision: of, subject, subject_name, order_id, decided_by, remark } = task;
  const order = decisionText("order", { number: of.order_number ?? "" });
  const by = decided_by ?? decisionText(of.automatic ? "by_rule" : "by_person");
  const rate = of.commission_millionths;
  return (
    <>
      <Facts
        of={[
          [
            t(of.kind === "report" ? "reporter" : "about"),
            subject && (
              <a href={pageOf(subject)}>
                <bdi>{subject_name || shortOf(subject)}</bdi>
              </a>
            ),
          ],
          [desk("restaurant"), of.content && words(of.restaurant_name)],
          [t("made_on"), moment(of.at)],
          [t("decided_by"), of.kind !== "report" && <bdi>{by}</bdi>],
          [t("cause"), causeOf(task)],
          [desk("score"), of.points != null && count(of.points)],
          [decisionText("commission"), rate != null && taxRate(rate)],
          [t("first_day"), of.effective_from && date(of.effective_from)],
          [t("ends"), of.until && of.applies && moment(of.until)],
          [t("remark"), words(remark)],
          [t("told"), words(of.explanation)],
          [t("order"), order_id && <a href={pageOf(order_id)}>{of.order_number}</a>],
        ]}
      />
      {order_id && (
        <Opens kind="quiet" icon="list" text={t("evidence")}>
          {(close) => (
            <Sheet aside title={order} onClose={close}>
              <OrderEvidence id={order_id} />
            </Sheet>
          )}
        </Opens>
      )}
    </>
  );
};

const OrderEvidence = ({ id }: { id: string }) => (
  <Shown<Order>
    name={`order/${id}`}
    read={() => answer("GET /v1/order/{order_id}", { path: { order_id: id } })}
  >
    {(order) => (
      <>
        {order.claim_ids?.length ? <Claims order={order} /> : null}
        <Timeline order={order} />
      </>
    )}
  </Shown>
);
