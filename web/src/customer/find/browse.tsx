/** List of restaurants that deliver to the customer's address, open ones first, with filters. */

import { useSignal } from "@preact/signals";
import { answer, call } from "../../core/nodes.ts";
import type { Page_RestaurantSummary, Point, RestaurantSummary } from "../../core/schema.ts";
import { t } from "../../core/texts/customer/index.ts";
import { Shown } from "../../start/shown.tsx";
import { Button } from "../../ui/button.tsx";
import { Empty } from "../../ui/empty.tsx";
import { wish, wishFor } from "../wish.ts";
import { chosen, countChosen, isFiltered, LIKED, queryAt } from "./chosen.ts";
import { Liked } from "./liked.tsx";
import { NoMatch } from "./no-match.tsx";
import { RestaurantRow } from "./restaurant-row.tsx";

const LIMIT = 30;

const questionOf = (point: Point, cursor?: string) => ({ ...queryAt(point), limit: LIMIT, cursor });

export const Browse = ({ point }: { point: Point }) => {
  if (chosen.value.cuisine === LIKED) return <Liked point={point} />;
  const query = questionOf(point);
  const name = `restaurants/${JSON.stringify(query)}`;
  const read = () => answer("GET /v1/restaurants", { query });
  return (
    <Shown<Page_RestaurantSummary> key={name} name={name} read={read}>
      {(page) => <Restaurants first={page} point={point} />}
    </Shown>
  );
};

const Restaurants = ({ first, point }: { first: Page_RestaurantSummary; point: Point }) => {
  const more = useSignal<Page_RestaurantSummary[]>([]);
  const all = [first, ...more.value];
  const restaurants = all.flatMap(({ data }) => data);
  const last = all.at(-1);
  if (restaurants.length === 0) return <Nobody />;
  const load = async () => {
    const query = questionOf(point, last?.next_cursor ?? undefined);
    more.value = [...more.value, await call("GET /v1/restaurants", { query })];
  };
  const open = restaurants.filter((one) => one.open);
  const shut = restaurants.filter((one) => !one.open);
  return (
    <>
      {open.length > 0 && (
        <section class="stack" aria-labelledby="open">
          <h2 id="open">{headingOf(open.length, shut.length > 0 || !last?.has_more)}</h2>
          <List of={open} />
        </section>
      )}
      {shut.length > 0 && (
        <section class="stack" aria-labelledby="shut">
          <h2 id="shut">{t("closed_now")}</h2>
          <List of={shut} />
        </section>
      )}
      {last?.has_more && <Button onPress={load}>{t("more_restaurants")}</Button>}
    </>
  );
};

const headingOf = (count: number, isAll: boolean): string => {
  const { fulfilment, at } = wish();
  if (fulfilment === "pickup") return t("for_pickup");
  if (at) return t("bring_then");
  return isAll ? t("bring_now", { count }) : t("bring_now_many");
};

const List = ({ of }: { of: RestaurantSummary[] }) => (
  <ul class="restaurants">
    {of.map((restaurant) => (
      <RestaurantRow key={restaurant.restaurant_id} restaurant={restaurant} />
    ))}
  </ul>
);

/** Shown if no restaurant was found. Suggests fewer filters, pickup, or another address. */
const Nobody = () => {
  const { fulfilment } = wish();
  if (isFiltered() || countChosen() > 0) return <NoMatch />;
  const pickUp = <Button onPress={() => wishFor({ fulfilment: "pickup" })}>{t("pick_up")}</Button>;
  return (
    <Empty
      icon="map"
      title={t("nobody_here")}
      action={fulfilment === "delivery" ? pickUp : undefined}
    >
      {t("nobody_here_hint")}
    </Empty>
  );
};
