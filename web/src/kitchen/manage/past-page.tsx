/** Orders that have left the kitchen, newest first, each with its details. */

import { useSignal } from "@preact/signals";
import { answer } from "../../core/api/nodes.ts";
import { day, money, time } from "../../core/format.ts";
import type { Order, OrderState } from "../../core/schema.ts";
import { t } from "../../core/texts/kitchen/index.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { type Page, Paged } from "../../screens/paged.tsx";
import { Badge } from "../../ui/badge.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { Fact } from "../board/detail-sheet.tsx";
import { dishLine, endingOf, whyEnded } from "../board/ended.ts";
import { Allergies, Dishes, Note } from "../board/ticket.tsx";
import { numberOf } from "../board/view.ts";
import { into } from "../into.ts";
import { OrderEarningsSheet } from "../money/order-earnings.tsx";
import { printTicket } from "../print/print.tsx";
import { here, manages } from "../shift/tablet.ts";

const STATES: OrderState[] = [
  "handed_off",
  "completed",
  "cancelled",
  "rejected",
  "expired",
  "no_show",
];
const PAGE = 30;

const read = (cursor?: string) =>
  answer("GET /v1/restaurant/{id}/orders", {
    path: here(),
    query: { state: STATES, limit: PAGE, cursor },
  });

const placedAt = ({ placed_at: at }: Order) => `${day(at)}, ${time(at)}`;
const wasServed = ({ state }: Order) => state === "completed" || state === "handed_off";

export const PastPage = () => {
  const opened = useSignal<Order | undefined>();
  const open = into(opened);
  return (
    <div class="stack">
      <Paged<Order, Page<Order>> name={`past/${here().id}`} read={read}>
        {(orders) =>
          orders.length === 0 ? (
            <Empty icon="receipt" title={t("no_past")} />
          ) : (
            <Rows>
              {orders.map((order) => (
                <Row
                  key={order.order_id}
                  title={
                    <>
                      {numberOf(order)} <Ending order={order} />
                    </>
                  }
                  detail={
                    <>
                      {placedAt(order)} · <bdi>{dishLine(order)}</bdi>
                    </>
                  }
                  end={<span class="number strong">{money(order.receipt.dishes)}</span>}
                  onPress={() => open(order)}
                />
              ))}
            </Rows>
          )
        }
      </Paged>
      {opened.value && <PastSheet order={opened.value} onClose={() => open(undefined)} />}
    </div>
  );
};

const Ending = ({ order }: { order: Order }) => (
  <Badge kind={wasServed(order) ? "good" : "bad"}>{endingOf(order)}</Badge>
);

const PastSheet = ({ order, onClose }: { order: Order; onClose: () => void }) => {
  const { receipt, note, state, timeline } = order;
  const isFollowed = useSignal(false);
  const follow = into(isFollowed);
  const last = timeline.findLast(({ what }) => what === `order.${state}`);
  return (
    <Sheet aside title={t("order", { number: numberOf(order) })} onClose={onClose}>
      <p>
        <Ending order={order} /> <Badge>{t(order.fulfilment)}</Badge>
      </p>
      {!wasServed(order) && <p>{whyEnded(order)}</p>}
      <dl class="facts">
        <Fact name={t("ordered")}>{placedAt(order)}</Fact>
        {last && (
          <Fact name={endingOf(order)}>
            {day(last.at)}, {time(last.at)}
          </Fact>
        )}
        <Fact name={m("part_dishes")}>{money(receipt.dishes)}</Fact>
        {receipt.coupon && <Fact name={t("discount")}>{money(receipt.coupon.amount)}</Fact>}
        <Fact name={t("total")}>{money(receipt.total)}</Fact>
      </dl>
      <Allergies order={order} />
      {note && <Note text={note} />}
      <Dishes lines={receipt.lines} />
      {wasServed(order) && (
        <Button wide icon="print" onPress={() => printTicket(order)}>
          {t("print")}
        </Button>
      )}
      {manages() && state !== "handed_off" && (
        <Button wide icon="chart" onPress={() => follow(true)}>
          {m("to_payout")}
        </Button>
      )}
      {isFollowed.value && <OrderEarningsSheet id={order.order_id} onClose={() => follow(false)} />}
    </Sheet>
  );
};
