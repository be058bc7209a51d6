/** Search results: pages, orders, people and restaurants. */

import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { call } from "../../core/api/nodes.ts";
import { date } from "../../core/format.ts";
import type { Order } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { t as words } from "../../core/texts/desk-find/index.ts";
import { Empty } from "../../ui/empty.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { openingPage } from "../opening/checklist.ts";
import { OrderTable } from "../order/orders.tsx";
import { isOver } from "../order/worth.ts";
import { pageOf, pages } from "../pages.ts";
import { Listed } from "../parts/listed.tsx";
import { type Answered, type Rows as List, useRows } from "../parts/rows.ts";
import { like, restaurants } from "../people/restaurants.ts";
import { may } from "../rights.ts";
import { findPages } from "./desk-pages.ts";
import { usePeople } from "./people.ts";
import { type Wanted, wanted } from "./wanted.ts";

/** Finds the orders with a number, or the order of a payment. */
const ordersOf = async (
  { id, number, person }: Wanted,
  cursor?: string,
): Promise<Answered<Order>> => {
  const q = number ?? person?.match(/^[+\d\s()/.-]{7,}$/)?.[0];
  if (q && !cursor && may("support")) {
    const found = await call("GET /v1/admin/orders/search", { query: { q } });
    // The index lacks old orders, which the slower search below finds.
    if (!number || found.data.some((one) => !isOver(one))) return found;
  }
  if (number) return call("GET /v1/admin/orders", { query: { number, cursor, limit: 50 } });
  if (!id?.startsWith("pay_")) return { data: [] };
  const { ours } = await call("GET /v1/admin/payments/{id}", { path: { id } });
  return { data: [await call("GET /v1/order/{order_id}", { path: { order_id: ours.order_id } })] };
};

const addressOf = (key: string): string => {
  const [, name, part] = /^([a-z]+)_?(.*)$/.exec(key) ?? [];
  if (name === "step") return openingPage(part);
  return part ? pages.to(name as "part", { part }) : pages.to(name as "now");
};

export const Found = ({ text }: { text: string }) => {
  const { id = "", number, person } = wanted(text);
  const orders = useRows(text, (cursor) => ordersOf({ id, number, person }, cursor));
  const people = usePeople(person);
  const kitchens = useRows(text, async () => ({
    data: person ? (await restaurants("fresh")).filter(({ name }) => like(name, person)) : [],
  }));
  const places = person ? findPages(person) : [];
  const lists = [orders, people, kitchens];
  const [first, second] = [
    orders.all?.map(({ order_id }) => order_id) ?? [],
    people.all?.map(({ account_id }) => account_id) ?? [],
    kitchens.all?.map(({ restaurant_id }) => restaurant_id) ?? [],
  ].flat();
  // Numbers repeat over the years, so only an open order ends the search early.
  const isDone =
    lists.every(({ all }) => all) && (!orders.hasMore || !orders.all?.every((one) => isOver(one)));
  const only = pageOf(isDone && first && !second && places.length === 0 ? first : id);
  useEffect(() => {
    if (only) pages.go(only, "replace");
  }, [only]);
  if (places.length === 0 && lists.every(({ isEmpty }) => isEmpty)) {
    return (
      <Empty icon="search" title={t("nothing_found", { text })}>
        {t("find_help")}
      </Empty>
    );
  }
  return (
    <div class="stack apart">
      {places.length > 0 && (
        <section class="stack" aria-label={words("pages")}>
          <h2>{words("pages")}</h2>
          <Rows>
            {places.map(({ key, title, section, name }) => (
              <Row
                key={key}
                href={addressOf(key)}
                title={title}
                detail={[section, name !== title && name].filter(Boolean).join(" · ")}
              />
            ))}
          </Rows>
        </section>
      )}
      <Hits title={t("orders")} of={orders}>
        {(rows) => <OrderTable rows={rows} />}
      </Hits>
      <Hits title={t("restaurants")} of={kitchens}>
        {(rows) => (
          <Rows>
            {rows.map(({ restaurant_id: id, name, address }) => (
              <Row key={id} href={pageOf(id)} title={<bdi>{name}</bdi>} detail={address} />
            ))}
          </Rows>
        )}
      </Hits>
      <Hits title={t("people")} of={people}>
        {(rows) => (
          <Rows>
            {rows.map(({ account_id: id, name, created_at: since }) => (
              <Row
                key={id}
                href={pageOf(id)}
                title={<bdi>{name}</bdi>}
                detail={t("since", { date: date(since) })}
              />
            ))}
          </Rows>
        )}
      </Hits>
    </div>
  );
};

type Hits<T> = { title: string; of: List<T>; children: (rows: T[]) => ComponentChildren };

const Hits = <T,>({ title, of, children }: Hits<T>) =>
  of.isEmpty ? null : (
    <section class="stack">
      <h2>{title}</h2>
      <Listed of={of} empty={{ icon: "search", title }}>
        {children}
      </Listed>
    </section>
  );
