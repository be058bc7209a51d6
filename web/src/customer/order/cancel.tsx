/** Dialog for cancelling an order. It shows the cost first. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { money } from "../../core/format.ts";
import type { Bill, Order, OrderStatus } from "../../core/schema.ts";
import { t } from "../../core/texts/customer-order/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { Skeleton } from "../../ui/skeleton.tsx";
import { FreeFrom, freeNow } from "./delay.tsx";

type Cancel = {
  order: Order;
  status?: OrderStatus;
  onClose: () => void;
  onChange: () => Promise<void>;
};
const REASONS = ["customer_changed_mind", "too_slow", "wrong_address", "duplicate"] as const;

export const Cancel = ({ order, status, onClose, onChange }: Cancel) => {
  const cost = useSignal<Bill | undefined>();
  const problem = useSignal<string | undefined>();
  const reason = useSignal<(typeof REASONS)[number]>("customer_changed_mind");
  const path = { order_id: order.order_id };
  useEffect(() => {
    // The cost depends on the state of the order, so it is calculated again after each change.
    const body = { reason: reason.peek() };
    call("POST /v1/order/{order_id}/cancel", { path, query: { dry_run: true }, body })
      .then((bill) => {
        // The type of the answer is that of a real cancellation, but a dry run returns the cost.
        cost.value = bill as unknown as Bill;
      })
      .catch((error: unknown) => {
        problem.value = explain(error).text;
      });
  }, [order.state, order.revision, status?.overdue]);
  const cancel = async () => {
    try {
      await call("POST /v1/order/{order_id}/cancel", { path, body: { reason: reason.value } });
      await onChange();
      onClose();
    } catch (error) {
      problem.value = explain(error).text;
      await onChange();
    }
  };
  const pays = cost.value?.customer_pays;
  const isLate = (cost.value?.fault ?? "customer") !== "customer";
  const free = isLate ? freeNow(order) : t("cancel_free");
  return (
    <Sheet
      title={t("cancel_order")}
      onClose={onClose}
      foot={
        <>
          <Button wide onPress={onClose}>
            {t("keep_order")}
          </Button>
          <Button kind="bad" wide disabled={!pays} onPress={cancel}>
            {t("cancel_order")}
          </Button>
        </>
      }
    >
      {pays && (
        <p class="strong" role="status">
          {pays.amount === 0 ? free : t("cancel_costs", { amount: money(pays) })}
        </p>
      )}
      {pays && pays.amount > 0 && status?.overdue_at && <FreeFrom at={status.overdue_at} />}
      {!pays && !problem.value && <Skeleton rows={1} plain />}
      {problem.value && (
        <p class="problem" role="alert">
          {problem.value}
        </p>
      )}
      <OneOf
        label={t("cancel_why")}
        value={reason.value}
        options={REASONS.map((value) => ({ value, text: t(`because_${value}`) }))}
        onChange={(value) => {
          reason.value = value;
        }}
      />
    </Sheet>
  );
};
