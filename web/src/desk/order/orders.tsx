/** Table of orders, the newest first. It can be filtered by day, person, restaurant or lateness. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { call } from "../../core/api/nodes.ts";
import { day, date as fullDate, minutes, money, span, time } from "../../core/format.ts";
import type { Order } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { now } from "../../core/time/clock.ts";
import { isDay } from "../../core/time/periods.ts";
import { Badge } from "../../ui/badge.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Select } from "../../ui/forms/select.tsx";
import { pageOf, pages } from "../pages.ts";
import { minutesSince } from "../parts/clock.ts";
import { Later } from "../parts/later.tsx";
import { Tabled } from "../parts/listed.tsx";
import { useTold } from "../parts/live.ts";
import { PAGE, useRows } from "../parts/rows.ts";
import { type Column, Table } from "../parts/table.tsx";
import { faultOfDay } from "../parts/until.tsx";
import { knownRestaurants, useRestaurants } from "../people/restaurants.ts";
import { isLate, isOver } from "./worth.ts";

const UNDER_WAY: Order["state"][] = ["placed", "accepted", "preparing", "ready", "handed_off"];

/** Age above which an order is shown with its year. */
const RECENT_MS = 180 * 86_400_000;

export const OrderState = ({ of }: { of: Order }) => {
  const late = isLate(of, now());
  const isStuck = of.delivery_state === "failed";
  const kind = late || isStuck ? "bad" : isOver(of) ? "plain" : "good";
  return (
    <span class="side wrap tight">
      <Badge kind={kind}>{isStuck ? say("delivery", "failed") : say("order", of.state)}</Badge>
      {late && <Badge kind="bad">+{minutes(minutesSince(of.promised.to))}</Badge>}
    </span>
  );
};

/** Promised time, with its day if that is not the day of ordering. */
export const promiseOf = ({ promised: { from, to }, placed_at }: Order): string =>
  `${day(from) === day(placed_at) ? "" : `${day(from)}, `}${span(from, to)}`;

const twoLines = (first: ComponentChildren, second: ComponentChildren) => (
  <span>
    <bdi>{first}</bdi> <br />
    <bdi class="soft small">{second}</bdi>
  </span>
);

const SORTINGS = {
  placed: undefined,
  promised: (order: Order) => order.promised.to,
  restaurant: (order: Order) => order.restaurant_name,
  courier: (order: Order) => order.courier_name ?? "",
};

const COLUMNS: () => Column<Order>[] = () => [
  {
    text: t("number"),
    width: "4.5rem",
    show: ({ number }) => <span class="number">{number}</span>,
  },
  { text: t("state"), width: "13rem", show: (order) => <OrderState of={order} /> },
  { text: t("restaurant"), width: 1.8, show: (order) => <bdi>{order.restaurant_name}</bdi> },
  {
    text: t("customer"),
    width: 2,
    show: (it) => twoLines(it.customer_name, it.address?.lines ?? say("fulfilment", it.fulfilment)),
  },
  { text: t("courier"), width: 1.1, show: (order) => <bdi>{order.courier_name}</bdi> },
  {
    text: t("placed"),
    width: 1.2,
    show: ({ placed_at: at }) =>
      `${now() - Date.parse(at) > RECENT_MS ? fullDate(at) : day(at)}, ${time(at)}`,
  },
  { text: t("promised"), width: 1.4, show: promiseOf },
  {
    text: t("total"),
    width: "7rem",
    number: true,
    show: (it) => twoLines(money(it.receipt.total), say("payment", it.payment_state)),
  },
];
const table = () => ({
  label: t("orders"),
  columns: COLUMNS(),
  keyOf: ({ order_id }: Order) => order_id,
  href: ({ order_id }: Order) => pageOf(order_id),
});

export const OrderTable = ({ rows }: { rows: Order[] }) => <Table {...table()} rows={rows} />;

/** Orders of a person or a restaurant, for the page of that person or restaurant. */
export const OrdersOf = (query: { account_id?: string; restaurant_id?: string }) => {
  const name = JSON.stringify(query);
  const rows = useRows(name, (cursor) =>
    call("GET /v1/admin/orders", { query: { ...query, cursor, limit: 20 } }),
  );
  // On the page of a restaurant, the rows do not contain its name.
  const columns = COLUMNS().filter(({ text }) => !query.restaurant_id || text !== t("restaurant"));
  return (
    <Tabled
      {...table()}
      columns={columns}
      of={rows}
      empty={{ icon: "bag", title: t("no_orders") }}
    />
  );
};

type Only = "open" | "late" | "unanswered" | "all";

export const Orders = ({ query }: { query: URLSearchParams }) => {
  const only = (query.get("only") ?? "open") as Only;
  const date = useText(query.get("date") ?? "");
  const kitchen = useSignal("");
  const sorting = useSignal<keyof typeof SORTINGS>("placed");
  useRestaurants();
  const by = SORTINGS[sorting.value];
  const rows = useRows(`${only}${date.value}${kitchen.value}`, (cursor) => {
    const page = {
      cursor,
      restaurant_id: kitchen.value || undefined,
      limit: PAGE,
      date: isDay(date.value) ? date.value : undefined,
    };
    const which = {
      open: { state: UNDER_WAY },
      late: { state: UNDER_WAY },
      unanswered: { unanswered: true },
      all: {},
    }[only];
    return call("GET /v1/admin/orders", { query: { ...page, ...which } });
  });
  useTold({ types: ["order.", "delivery."] }, () => rows.again());
  const options = (["open", "late", "unanswered", "all"] as const).map((value) => ({
    value,
    text: t(`only_${value}`),
  }));
  return (
    <div class="stack">
      <Later quiet page="EnterButtons" />
      <div class="side wrap filters">
        <OneOf
          chips
          bare
          label={t("which")}
          options={options}
          value={only}
          onChange={(value) => pages.go(pages.to("orders", {}, { only: value }), "replace")}
        />
        <Field label={t("day")} type="date" value={date} invalid={faultOfDay(date.value)} />
        <Select
          label={t("restaurant")}
          value={kitchen.value}
          onChange={(id) => {
            kitchen.value = id;
          }}
          options={[
            { value: "", text: t("only_all") },
            ...knownRestaurants().map((it) => ({ value: it.restaurant_id, text: it.name })),
          ]}
        />
        <Select
          label={t("sort_by")}
          value={sorting.value}
          onChange={(name) => {
            sorting.value = name;
          }}
          options={(["placed", "promised", "restaurant", "courier"] as const).map((value) => ({
            value,
            text: t(value),
          }))}
        />
      </div>
      <Tabled
        {...table()}
        of={rows}
        sort={by && ((one, other) => by(one).localeCompare(by(other)))}
        where={only === "late" ? (order) => isLate(order, now()) : undefined}
        empty={{ icon: "receipt", title: t("no_orders"), text: t("no_orders_more") }}
      />
    </div>
  );
};
