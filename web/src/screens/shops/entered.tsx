/** An order by telephone after it was entered, and those that still wait for their payment. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { call } from "../../core/api/nodes.ts";
import { usePolling } from "../../core/api/polling.ts";
import { small } from "../../core/device/device.ts";
import { money, span } from "../../core/format.ts";
import type { Order } from "../../core/schema.ts";
import { t as shop } from "../../core/texts/shops/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { ActionList } from "../../ui/layout/actions.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { city } from "../city.ts";
import { LinkLine, refusalText, stateText } from "./parts.tsx";

const POLL_MS = 5_000;
/** Ids of the unpaid orders that this device has entered. No list of a kitchen has them. */
const UNPAID = "unpaid-calls";

const read = (order_id: string) => call("GET /v1/order/{order_id}", { path: { order_id } });

const note = ({ order_id, state }: Order) => {
  const others = (small.read<string[]>(UNPAID) ?? []).filter((id) => id !== order_id);
  small.write(UNPAID, (state === "pending" ? [...others, order_id] : others).slice(-10));
};

export const Unpaid = ({ id, onOpen }: { id: string; onOpen: (order: Order) => void }) => {
  const found = useSignal<Order[]>([]);
  useEffect(() => {
    const show = (order: Order) => {
      note(order);
      if (order.state === "pending" && order.restaurant_id === id)
        found.value = [...found.value, order];
    };
    for (const one of small.read<string[]>(UNPAID) ?? []) read(one).then(show, () => undefined);
  }, [id]);
  return found.value.map((order) => (
    <Button key={order.order_id} icon="clock" onPress={() => onOpen(order)}>
      {shop("still_unpaid", order)}
    </Button>
  ));
};

const complain = (error: unknown) => toast({ text: refusalText(error), kind: "bad" });

/** Lets the caller of an unpaid order pay in cash. */
export const CashButton = ({
  order,
  onDone,
}: {
  order: Order;
  onDone: (order: Order) => unknown;
}) => {
  const path = { id: order.restaurant_id, order_id: order.order_id };
  const send = () =>
    call("POST /v1/restaurant/{id}/phone-orders/{order_id}/cash", { path }).then(onDone, complain);
  return order.state === "pending" && !city().value?.payment.no_cash ? (
    <Button icon="receipt" onPress={send}>
      {shop("switch_to_cash")}
    </Button>
  ) : null;
};

export const Entered = ({ first, onClose }: { first: Order; onClose: () => void }) => {
  const latest = useSignal(first);
  const order = latest.value;
  const take = (next: Order) => {
    if (next.revision >= latest.value.revision) latest.value = next;
  };
  const isUnpaid = order.state === "pending";
  useEffect(() => note(order), [order.state]);
  usePolling(isUnpaid, () => read(order.order_id).then(take, () => undefined), POLL_MS);
  const cancel = () =>
    call("POST /v1/order/{order_id}/cancel", {
      path: { order_id: order.order_id },
      body: { reason: "customer_changed_mind" },
    }).then(onClose, complain);
  const done = (
    <Button kind="main" large wide onPress={onClose}>
      {shop("done")}
    </Button>
  );
  const isLost = ["cancelled", "expired", "rejected"].includes(order.state);
  return (
    <Sheet title={shop("phone_order")} onClose={onClose} foot={done}>
      <p class={isLost ? "problem" : "strong"} role="status">
        {isLost ? `${order.number}: ${stateText(order)}` : shop("entered", order)}{" "}
        {isUnpaid && shop("waits_for_link")}
      </p>
      <p>
        {money(order.receipt.total)} {order.payment_state === "cash_due" && `· ${shop("in_cash")} `}
        · {shop("expected", { time: span(order.promised.from, order.promised.to) })}
      </p>
      {first.kind?.tracking_url && (
        <LinkLine label={shop("tracking_link")} text={first.kind.tracking_url} />
      )}
      {isUnpaid && (
        <ActionList>
          <CashButton order={order} onDone={take} />
          <Button icon="close" onPress={cancel}>
            {shop("cancel_free")}
          </Button>
        </ActionList>
      )}
    </Sheet>
  );
};
