/**
 * Dialog for changing an order on behalf of a restaurant whose tablet cannot be reached, for
 * example after a phone call.
 */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { minutes } from "../../core/format.ts";
import type { StaffStatus, StaffStatusPatch } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { t as own } from "../../core/texts/desk-order/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { OneOf } from "../../ui/forms/choice.tsx";
import { load } from "../now/overview.ts";
import { Choose } from "../parts/choose.tsx";
import { Deed } from "../parts/deed.tsx";

const MINUTES = ["10", "15", "20", "30", "45"];
const REASONS = ["busy", "closing_early", "out_of_stock", "equipment", "too_far", "other"];
/** Next states that the restaurant could set, for each state of an order. */
const NEXT: Record<string, StaffStatus[]> = {
  placed: ["accepted", "rejected"],
  accepted: ["ready", "preparing"],
  preparing: ["ready"],
};
const AT_COUNTER: StaffStatus[] = ["handed_over", "no_show"];

export const nextOf = (state: string, fulfilment: string): StaffStatus[] =>
  state === "ready" && fulfilment === "pickup" ? AT_COUNTER : (NEXT[state] ?? []);

const nameOf = (status: StaffStatus) =>
  status === "preparing" ? own("start_cooking") : say("kitchen", status);

type Answer = {
  orderId: string;
  restaurantId: string;
  next?: StaffStatus[];
  onDone?: () => unknown;
};

export const AnswerDeed = (props: Answer) => {
  const { orderId, restaurantId, next = nextOf("placed", ""), onDone = load } = props;
  const status = useSignal<StaffStatus | undefined>(next[0]);
  const ready = useSignal("20");
  const reason = useSignal<string | undefined>(undefined);
  const answer = async () => {
    const body: StaffStatusPatch = { status: status.value ?? "accepted" };
    if (body.status === "accepted") body.ready_in_minutes = Number(ready.value);
    if (body.status === "rejected") body.reason = reason.value as StaffStatusPatch["reason"];
    await call("PATCH /v1/restaurant/{id}/order/{order_id}/status", {
      path: { id: restaurantId, order_id: orderId },
      body,
    });
    await onDone();
  };
  const said = status.value;
  return (
    <Deed
      title={t("answer_title")}
      what={t("answer_what")}
      act={said ? nameOf(said) : t("answer")}
      bad={said === "rejected" || said === "no_show"}
      done={t("answered")}
      waits={!said || (said === "rejected" && !reason.value)}
      onDo={answer}
    >
      <OneOf
        chips
        bare
        label={t("what_now")}
        value={said}
        options={next.map((value) => ({ value, text: nameOf(value) }))}
        onChange={(value) => {
          status.value = value;
        }}
      />
      {said === "accepted" && (
        <OneOf
          chips
          label={t("ready_in")}
          value={ready.value}
          options={MINUTES.map((value) => ({ value, text: minutes(Number(value)) }))}
          onChange={(value) => {
            ready.value = value;
          }}
        />
      )}
      {said === "rejected" && (
        <Choose
          label={t("reason")}
          value={reason}
          options={REASONS.map((value) => ({ value, text: say("reason", value) }))}
        />
      )}
    </Deed>
  );
};
