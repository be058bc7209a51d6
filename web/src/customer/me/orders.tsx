/** All orders of the customer: current ones first, then the receipts of earlier ones. */

import { useEffect } from "preact/hooks";
import { isRefused } from "../../core/api/call-error.ts";
import { explain } from "../../core/api/problems.ts";
import { cityName, cityOfId, findCity, hasCities, openCity, otherCity } from "../../core/cities.ts";
import { date, money, span } from "../../core/format.ts";
import { account, needLogin } from "../../core/login/session.ts";
import { isLoggedIn, knownCities } from "../../core/login/visits.ts";
import type { Order } from "../../core/schema.ts";
import { t as customerText } from "../../core/texts/customer/index.ts";
import { t } from "../../core/texts/customer-me/index.ts";
import { shared } from "../../core/texts/shared/index.ts";
import { t as visitText } from "../../core/texts/visits/index.ts";
import { Badge } from "../../ui/badge.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Button, ButtonLink } from "../../ui/forms/button.tsx";
import { Loaded } from "../../ui/loaded.tsx";
import { Skeleton } from "../../ui/skeleton.tsx";
import { DishPicture } from "../menu/dish-picture.tsx";
import { isOver } from "../order/order-state.ts";
import { orderAgain } from "../order/ordering.ts";
import { loadOrders, ownOrders, stateOf, summaryOf } from "../order/orders.ts";
import { home, pages } from "../pages.ts";
import { loadOrdersIn, useAllOrders, zoneOf } from "./city-orders.ts";

export const OrdersPage = () => {
  useEffect(() => {
    void loadOrders();
  }, [account.value]);
  useEffect(() => void (pages.now.value.query.has("login") && needLogin()), []);
  if (!isLoggedIn()) {
    const log = <Button onPress={needLogin}>{t("log_in")}</Button>;
    return (
      <Empty icon="bag" title={t("orders_of_whom")} action={log}>
        {t("orders_hint")}
      </Empty>
    );
  }
  return <AllOrders />;
};

const AllOrders = () => {
  const { orders, failed, isLoading, loadOlder } = useAllOrders();
  const { value, at, error } = ownOrders();
  const list = <Orders all={orders} onOlder={loadOlder} />;
  const here = openCity.value?.number;
  if (!(here && knownCities().length > 0)) {
    const problem = error === undefined ? undefined : explain(error).text;
    return (
      <Loaded value={value} at={at} problem={problem} onRetry={loadOrders}>
        {() => <div class="column">{list}</div>}
      </Loaded>
    );
  }
  const gaps = error ? [{ city: here, error, needsLogin: false }, ...failed] : failed;
  const isAwaited = isLoading || Boolean(account.value && !value && !error);
  return (
    <div class="column stack">
      {gaps.map((gap) => (
        <MissingCity key={gap.city} {...gap} />
      ))}
      {(orders.length > 0 || !(isAwaited || gaps.length > 0)) && list}
      {isAwaited && <Skeleton rows={1} />}
    </div>
  );
};

type MissingCity = { city: number; error: unknown; needsLogin: boolean };

/** Says why the orders of a city are missing or old. */
const MissingCity = ({ city: number, error, needsLogin }: MissingCity) => {
  const city = cityName(number);
  const why = isRefused(error)
    ? `${city}: ${explain(error).text}`
    : visitText("orders_silent", { city });
  return (
    <section class="card stack" role="status">
      <p>{needsLogin ? visitText("orders_need_login", { city }) : why}</p>
      {needsLogin ? (
        <ButtonLink
          href={pages.to("orders", {}, { city: findCity(number)?.slug ?? "", login: "1" })}
        >
          {t("log_in")}
        </ButtonLink>
      ) : (
        <Button onPress={() => (otherCity(number) ? loadOrdersIn(number) : loadOrders())}>
          {shared("try_again")}
        </Button>
      )}
    </section>
  );
};

const Orders = ({ all, onOlder }: { all: Order[]; onOlder?: () => unknown }) => {
  if (all.length === 0) {
    const find = (
      <ButtonLink kind="main" href={home()}>
        {t("find_something")}
      </ButtonLink>
    );
    return (
      <Empty icon="bag" title={t("no_orders")} action={find}>
        {t("orders_hint")}
      </Empty>
    );
  }
  const open = all.filter((order) => !isOver(order));
  const ended = all.filter(isOver);
  return (
    <div class="stack">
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
      {onOlder && <Button onPress={onOlder}>{t("older_orders")}</Button>}
    </div>
  );
};

const OrderCard = ({ order }: { order: Order }) => {
  const isEnded = isOver(order);
  const city = hasCities() ? cityOfId(order.order_id) : undefined;
  const zone = zoneOf(order.order_id);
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
              ? date(order.placed_at, zone)
              : customerText("promised", {
                  span: span(order.promised.from, order.promised.to, zone),
                })}{" "}
            · {money(order.receipt.total)}
          </span>
        </span>
      </a>
      <div class="side wrap">
        <span class="grow">
          <Badge kind={kind}>{stateOf(order)}</Badge> {city && <Badge>{cityName(city)}</Badge>}
        </span>
        {isEnded && !otherCity(city) && (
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
