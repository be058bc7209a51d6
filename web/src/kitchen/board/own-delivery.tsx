/** Parts of the board for orders that the restaurant delivers or has entered. */

import { call } from "../../core/api/nodes.ts";
import { money } from "../../core/format.ts";
import type { Order } from "../../core/schema.ts";
import { t as shop } from "../../core/texts/shops/index.ts";
import { OwnSteps } from "../../screens/shops/own-steps.tsx";
import { LinkLine, RefusalNote, useAnswer, useSending } from "../../screens/shops/parts.tsx";
import { QuoteTimes } from "../../screens/shops/request-sheet.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { QrCode } from "../../ui/qr-code.tsx";
import { here } from "../shift/tablet.ts";
import { take } from "./current.ts";
import { isOwnDelivery, isRequest, numberOf } from "./view.ts";

type Shows = { order: Order };

const pathOf = ({ order_id }: Order) => ({ ...here(), order_id });

/** Shows the next step, also for a passed order that no courier has taken yet. */
export const OwnButtons = ({ order }: Shows) => {
  const isPassed = order.kind?.courier_fee && !isRequest(order) && !order.courier_id;
  if (!(isOwnDelivery(order) || isPassed)) return null;
  return (
    <OwnSteps
      number={numberOf(order)}
      isOut={order.state === "handed_off"}
      first={isPassed ? `${shop("take_back")} · ${shop("out")}` : undefined}
      report={async (body) =>
        take(
          await call("POST /v1/restaurant/{id}/order/{order_id}/own-delivery", {
            path: pathOf(order),
            body,
            keepalive: true,
          }),
        )
      }
    />
  );
};

export const doorText = ({ recipient, address, payment_state, receipt }: Order) =>
  [
    recipient,
    address?.lines,
    address?.door_note,
    payment_state === "cash_due" ? shop("collect", { amount: money(receipt.total) }) : shop("paid"),
  ]
    .filter(Boolean)
    .join(" · ");

export const OwnDetails = ({ order }: Shows) => {
  const { carry_url, tracking_url, may_pass } = order.kind ?? {};
  return (
    <>
      {order.address && <bdi>{doorText(order)}</bdi>}
      {may_pass && !["placed", "handed_off"].includes(order.state) && <PassOn order={order} />}
      {carry_url && order.state !== "placed" && (
        <>
          <LinkLine label={shop("carry_link")} text={carry_url} />
          <div>
            <QrCode text={carry_url} />
          </div>
        </>
      )}
      {tracking_url && <LinkLine label={shop("tracking_link")} text={tracking_url} />}
    </>
  );
};

const PassOn = ({ order }: Shows) => {
  const { problem, send } = useSending();
  const body = order.address ? { address: order.address, ready_at: order.ready_at } : undefined;
  const quote = useAnswer(body, (body) =>
    call("POST /v1/restaurant/{id}/delivery-quotes", { path: here(), body }),
  );
  const pass = () =>
    call("POST /v1/restaurant/{id}/order/{order_id}/courier", { path: pathOf(order) });
  return (
    <div class="card stack">
      <b>{shop("call_courier")}</b>
      <RefusalNote text={problem ?? quote.problem} />
      {quote.value && (
        <>
          <QuoteTimes of={quote.value} />
          <Button large icon="bike" onPress={() => send(pass)}>
            {shop("call_for", { fee: money(quote.value.fee) })}
          </Button>
        </>
      )}
    </div>
  );
};
