/** All orders of the customer: current ones first, then the receipts of earlier ones. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { date, money, span } from "../../core/format.ts";
import { call } from "../../core/nodes.ts";
import { explain } from "../../core/problems.ts";
import type { Order } from "../../core/schema.ts";
import { account, needLogin } from "../../core/session.ts";
import { t as customerText } from "../../core/texts/customer/index.ts";
import { t } from "../../core/texts/customer-me/index.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button, ButtonLink } from "../../ui/button.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Loaded } from "../../ui/loaded.tsx";
import { DishPicture } from "../dish-picture.tsx";
import { isOver } from "../order-state.ts";
import { loadOrders, orderAgain, ownOrders, stateOf, summaryOf } from "../orders.ts";
import { pages } from "../pages.ts";

const LIMIT = 20;

export const OrdersPage = () => {
  useEffect(() => {
    void loadOrders();
  }, [account.value]);
  if (!account.value) {
    const log = <Button onPress={needLogin}>{t("log_in")}</Button>;
    return (
      <Empty icon="bag" title={t("orders_of_whom")} action={log}>
        {t("orders_hint")}
      </Empty>
    );
  }
  const { value, at, error } = ownOrders();
  const problem = error === undefined ? undefined : explain(error).text;
  return (
    <Loaded value={value} at={at} problem={problem} onRetry={loadOrders}>
      {({ data, next_cursor: next }) => <Orders first={data} next={next ?? undefined} />}
    </Loaded>
  );
};

const Orders = ({ first, next }: { first: Order[]; next: string | undefined }) => {
  const older = useSignal<{ orders: Order[]; next?: string }>({ orders: [], next });
  const all = [...first, ...older.value.orders];
  if (all.length === 0) {
    const find = (
      <ButtonLink kind="main" href={pages.to("find")}>
        {t("find_something")}
      </ButtonLink>
    );
    return (
      <Empty icon="bag" title={t("no_orders")} action={find}>
        {t("orders_hint")}
      </Empty>
    );
  }
  const load = async () => {
    const query = { limit: LIMIT, cursor: older.value.next };
    const page = await call("GET /v1/orders", { query });
    const orders = [...older.value.orders, ...page.data];
    older.value = { orders, next: page.next_cursor ?? undefined };
  };
  const open = all.filter((order) => !isOver(order));
  const ended = all.filter(isOver);
  return (
    <div class="column stack">
      {open.length > 0 && (
        <section class="stack">
          <h2>{t("under_way")}</h2>
          <ul class="stack">
            {open.map((order) => (
              <OrderCard key={order.order_id} order={order} />
            ))}
          </ul>
        </section>
      )}
      {ended.length > 0 && (
        <section class="stack">
          <h2>{t("earlier")}</h2>
          <ul class="stack">
            {ended.map((order) => (
              <OrderCard key={order.order_id} order={order} />
            ))}
          </ul>
        </section>
      )}
      {older.value.next && <Button onPress={load}>{t("older_orders")}</Button>}
    </div>
  );
};

const OrderCard = ({ order }: { order: Order }) => {
  const isEnded = isOver(order);
  const kind = !isEnded ? "warm" : order.state === "completed" ? "good" : "plain";
  return (
    <li class="card order-card">
      <a class="side" href={pages.to("order", { id: order.order_id })}>
        <DishPicture size="small" title={order.receipt.lines[0]?.title ?? ""} always />
        <span class="grow">
          <bdi class="title">{order.restaurant_name}</bdi>
          <bdi class="soft small detail">{summaryOf(order)}</bdi>
          <span class="small number">
            {isEnded
              ? date(order.placed_at)
              : customerText("promised", {
                  span: span(order.promised.from, order.promised.to),
                })}{" "}
            · {money(order.receipt.total)}
          </span>
        </span>
      </a>
      <div class="side wrap">
        <span class="grow">
          <Badge kind={kind}>{stateOf(order)}</Badge>
        </span>
        {isEnded && (
          <Button
            label={t("order_again_at", { name: order.restaurant_name ?? "" })}
            onPress={() => orderAgain(order)}
          >
            {t("order_again")}
          </Button>
        )}
      </div>
    </li>
  );
};
