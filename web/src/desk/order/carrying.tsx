/** Dialog for deciding about a failed delivery. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import type { DirectRequest } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { load } from "../now/overview.ts";
import { Deed, Reason } from "../parts/deed.tsx";

type Done = { onDone?: () => unknown };

type To = DirectRequest["to"];
/** Decisions that are possible in each state of a delivery. */
const WAYS: Record<string, To[]> = {
  failed: ["resumed", "returning", "returned", "disposed", "lost"],
  returning: ["returned", "resumed", "disposed", "lost"],
  picked_up: ["delivered", "lost"],
  at_door: ["absent", "delivered", "lost"],
};
export const canBeDirected = (state: string | null | undefined): boolean => (state ?? "") in WAYS;

export const DirectDeed = (
  props: { deliveryId: string; orderId?: string | null; state: string } & Done,
) => {
  const { deliveryId: id, state, onDone = load } = props;
  const to = useSignal<To | undefined>(undefined);
  const reason = useText();
  const remark = useText();
  const order_id = to.value === "resumed" || to.value === "returning" ? props.orderId : undefined;
  const direct = async (key: string) => {
    const body = { to: to.value ?? "resumed", reason: reason.value };
    await call("POST /v1/admin/delivery/{id}/direct", { path: { id }, body });
    if (order_id && remark.value.trim()) {
      await call("POST /v1/order/{order_id}/messages", {
        path: { order_id },
        body: { to: "courier", text: remark.value },
        key,
      });
    }
    await onDone();
  };
  return (
    <Deed
      title={t("direct_title")}
      what={t("direct_what")}
      act={to.value ? say("to", to.value) : t("decide")}
      bad={to.value === "lost" || to.value === "disposed"}
      done={t("decided")}
      waits={!(to.value && reason.value.trim())}
      onDo={direct}
    >
      <OneOf
        label={t("what_now")}
        value={to.value}
        options={(WAYS[state] ?? []).map((way) => ({
          value: way,
          text: say("to", way),
          detail: say("then", way),
        }))}
        onChange={(value) => {
          to.value = value;
        }}
      />
      {order_id && <Field optional label={t("tell_courier")} value={remark} maxLength={300} />}
      <Reason value={reason} />
    </Deed>
  );
};
