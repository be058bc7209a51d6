/**
 * Shows steps that the server has rejected: one card for each order, with the reason and advice.
 */

import type { Refusal } from "../../core/api/call-error.ts";
import { explainProblem } from "../../core/api/problems.ts";
import { t } from "../../core/texts/courier/index.ts";
import { SupportContact } from "../../screens/company.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Icon } from "../../ui/icon.tsx";
import type { Said, Waiting } from "../work/outbox.ts";
import { fateOf } from "./giving.tsx";
import "./refused.css";

type Refused = {
  entries: Waiting[];
  /** Sends all rejected steps of this order again. */
  onAgain: (order_id: string) => Promise<unknown>;
  onDismiss: (order_id: string) => Promise<unknown>;
};

/**
 * Groups rejected steps by order. After the first one, the later steps of an order fail too, so
 * only the first reason is shown.
 */
export const Refused = ({ entries, onAgain, onDismiss }: Refused) => {
  const orders = [...new Set(entries.map(({ work }) => work.order_id))];
  if (orders.length === 0) return null;
  return (
    <div class="refusals" role="alert">
      {orders.map((order_id) => {
        const first = entries.find(({ work }) => work.order_id === order_id);
        if (!first?.refused) return null;
        const { text, canRepeat } = adviceFor(first.refused, first.work);
        return (
          <section key={order_id} class="refusal">
            <h2>
              <Icon name="alert" />
              <span class="grow">{titleOf(first.work)}</span>
              <span class="number">{first.work.number}</span>
            </h2>
            <p>{text}</p>
            {!canRepeat && <SupportContact />}
            <div class="side">
              {canRepeat && (
                <Button large wide onPress={() => onAgain(order_id)}>
                  {t("send_again")}
                </Button>
              )}
              <Button large wide onPress={() => onDismiss(order_id)}>
                {t("ok")}
              </Button>
            </div>
          </section>
        );
      })}
    </div>
  );
};

const titleOf = (said: Said): string => {
  if (said.kind !== "step") return t(said.kind === "picture" ? "step_picture" : "step_attempt");
  const { status } = said;
  // Answers to offers never wait in the queue, so they cannot be here.
  return status === "accepted" || status === "declined" ? status : t(`step_${status}`);
};

/** Returns advice about a rejected step, and whether it can be sent again. */
export const adviceFor = (
  problem: Refusal,
  { number, order_id }: Pick<Said, "number" | "order_id">,
): { text: string; canRepeat: boolean } => {
  const { code, errors = [] } = problem;
  const isAbout = (field: string) => errors.some(({ pointer }) => pointer.endsWith(field));
  const once = (text: string) => ({ text, canRepeat: false });
  if (code === "not_yours" && fateOf(order_id)) return once(t("news_unassigned", { number }));
  if (code === "not_yours" || code === "order_unknown") return once(t("do_bring_back"));
  if (code === "proof_missing") return once(t("do_show"));
  if (code === "pin_wrong") return once(t("do_pin"));
  if (isAbout("/reason")) return once(t("do_wait"));
  if (isAbout("/occurred_at")) return once(t("do_support", { number }));
  if (code === "out_of_order" && problem.state !== "delivered") {
    return { text: t("do_ask_kitchen"), canRepeat: true };
  }
  return { text: explainProblem(problem).text, canRepeat: code !== "out_of_order" };
};
