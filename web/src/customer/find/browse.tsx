/** List of restaurants that deliver to the customer's address, open ones first, with filters. */

import { useSignal } from "@preact/signals";
import { answer, call } from "../../core/api/nodes.ts";
import { contentOf } from "../../core/api/store.ts";
import type { Page_RestaurantSummary, Point, RestaurantSummary } from "../../core/schema.ts";
import { t } from "../../core/texts/customer/index.ts";
import { Shown } from "../../screens/shown.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { FromLater } from "../from-later.tsx";
import { lacksCourier } from "../order/arrival.ts";
import { wish } from "../wish.ts";
import { chosen, LIKED, queryAt } from "./chosen.ts";
import { RestaurantList } from "./restaurant-row.tsx";
import { blocksSamples } from "./sample.ts";

const LIMIT = 30;

type Browse = {
  point: Point;
  /** Lists the restaurants that cannot take orders, because their menu is invented. */
  samples?: boolean;
};

const questionOf = ({ point, samples }: Browse, cursor?: string) => ({
  ...queryAt(point),
  ...(samples && { sample: true }),
  limit: LIMIT,
  cursor,
});

const listOf = (props: Browse) => {
  const query = questionOf(props);
  const read = () => answer("GET /v1/restaurants", { query });
  return { name: `restaurants/${JSON.stringify(query)}`, read };
};

export const Browse = (props: Browse) => {
  if (chosen.value.cuisine === LIKED) {
    return <FromLater>{({ Liked }) => <Liked point={props.point} />}</FromLater>;
  }
  const list = listOf(props);
  // The inner key drops further pages, which are outdated once a courier has come.
  return (
    <Shown<Page_RestaurantSummary> key={list.name} {...list}>
      {(page) => <Restaurants key={`${page.data.some(lacksCourier)}`} first={page} {...props} />}
    </Shown>
  );
};

/** Notice about the couriers of the list, for the top of the page. */
export const BrowseShortage = (props: Browse) => {
  const list = listOf(props);
  const all = contentOf<Page_RestaurantSummary>(list.name).value?.data;
  if (!all?.some((one) => one.courier_shortage)) return null;
  return <FromLater>{({ ListShortage }) => <ListShortage of={all} {...list} />}</FromLater>;
};

const Restaurants = ({ first, point, samples }: Browse & { first: Page_RestaurantSummary }) => {
  const more = useSignal<Page_RestaurantSummary[]>([]);
  const all = [first, ...more.value];
  const restaurants = all.flatMap(({ data }) => data);
  const last = all.at(-1);
  const load = async () => {
    const query = questionOf({ point, samples }, last?.next_cursor ?? undefined);
    more.value = [...more.value, await call("GET /v1/restaurants", { query })];
  };
  const next = last?.has_more && <Button onPress={load}>{t("more_restaurants")}</Button>;
  if (samples) {
    return (
      <>
        <RestaurantList title={t("no_orders_yet")} of={restaurants} />
        {next}
      </>
    );
  }
  const open = restaurants.filter((one) => one.open);
  const shut = restaurants.filter((one) => !one.open);
  return (
    <>
      {open.length === 0 && (
        <FromLater>{({ NobodyOpen }) => <NobodyOpen point={point} closed={shut} />}</FromLater>
      )}
      <RestaurantList title={headingOf(open, shut.length > 0 || !next)} of={open} />
      <RestaurantList title={t("closed_now")} of={shut} />
      {next || (blocksSamples() && <Browse point={point} samples />)}
    </>
  );
};

const headingOf = (open: RestaurantSummary[], isAll: boolean): string => {
  const { door, fulfilment, at } = wish();
  if (at) return t("bring_then");
  if (!door || open.some(lacksCourier)) return t("open_now");
  if (fulfilment === "pickup") return t("for_pickup");
  return isAll ? t("bring_now", { count: open.length }) : t("bring_now_many");
};
