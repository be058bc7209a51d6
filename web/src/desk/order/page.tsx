/** Page of an order: history, people, price and position. */

import { useEffect } from "preact/hooks";
import { answer } from "../../core/api/nodes.ts";
import { contentOf } from "../../core/api/store.ts";
import { date } from "../../core/format.ts";
import type { Order } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { Shown } from "../../screens/shown.tsx";
import { Badge } from "../../ui/badge.tsx";
import { announce } from "../../ui/layout/toast.tsx";
import { useNow } from "../parts/clock.ts";
import { Later } from "../parts/later.tsx";
import { useTold } from "../parts/live.ts";
import { mayJudge } from "../rights.ts";
import { Acts } from "./acts.tsx";
import { Claims } from "./claims.tsx";
import { OrderTalk, Troubles } from "./corrections.tsx";
import { OrderState, promiseOf } from "./orders.tsx";
import { Paid, Priced } from "./paid.tsx";
import { Timeline } from "./timeline.tsx";
import { nameOf } from "./title.ts";
import { hasStream, Way } from "./way.tsx";
import "./order.css";

const ENDS = ["completed", "cancelled", "rejected", "expired", "no_show"];
const isOver = ({ state }: Order) => ENDS.includes(state);

const read = (id: string) => () => answer("GET /v1/order/{order_id}", { path: { order_id: id } });

export const OrderPage = ({ id }: { id: string }) => {
  const content = contentOf<Order>(nameOf(id));
  const load = () => content.refresh(read(id));
  useTold(
    { id },
    () => (content.isStreamed && content.value && hasStream(content.value)) || load(),
  );
  return (
    <Shown<Order> name={nameOf(id)} read={read(id)}>
      {(order) => <OrderView order={order} onChange={load} />}
    </Shown>
  );
};

export const OrderView = ({ order, onChange }: { order: Order; onChange: () => unknown }) => {
  useNow();
  const { state } = order;
  useEffect(() => announce(say("order", state)), [state]);
  return (
    <div class="order">
      <header class="side wrap">
        <OrderState of={order} />
        {order.refund_state && <Badge>{say("refunded", order.refund_state)}</Badge>}
        <span class="grow soft">
          {say("fulfilment", order.fulfilment)} · {date(order.placed_at)} ·{" "}
          {t("promised_at", { span: promiseOf(order) })}
        </span>
        <Acts order={order} onDone={onChange} />
      </header>
      <Troubles order={order} onDone={onChange} />
      <div class="columns">
        <Way order={order} onDone={onChange} />
        <div class="stack apart">
          <Priced order={order} />
          <Paid order={order} onChange={onChange} />
          <Later quiet page="OrderKindCard" order={order} onDone={onChange} />
          {isOver(order) && <Later page="OrderPapers" order={order} />}
          {order.claim_ids && order.claim_ids.length > 0 && <Claims order={order} />}
        </div>
        <div class="stack apart">
          {order.conversation && mayJudge("support", order) && (
            <OrderTalk order={order} onDone={onChange} />
          )}
          <Timeline order={order} />
          {order.delivery_id && <Later page="Why" deliveryId={order.delivery_id} />}
        </div>
      </div>
    </div>
  );
};
