/** Explains why the list has no open restaurant, and offers the next step. */

import { answer } from "../../core/api/nodes.ts";
import { inCity } from "../../core/cities.ts";
import { day, time } from "../../core/format.ts";
import type { Page_RestaurantSummary, Point, RestaurantSummary } from "../../core/schema.ts";
import { t as first } from "../../core/texts/customer-find/index.ts";
import { t } from "../../core/texts/storefront/index.ts";
import { city } from "../../screens/city.ts";
import { Shown } from "../../screens/shown.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { areDeliveriesPaused } from "../disruptions.tsx";
import { wish, wishFor } from "../wish.ts";
import { countChosen, isFiltered } from "./chosen.ts";
import { NoMatch } from "./no-match.tsx";
import { onlyOrderable } from "./sample.ts";

export const NobodyOpen = ({ point, closed }: { point: Point; closed: RestaurantSummary[] }) => {
  if (wish().fulfilment === "delivery" && areDeliveriesPaused()) return <PickUp />;
  if (closed.length > 0) return <AllClosed of={closed} />;
  if (isFiltered() || countChosen() > 0) return <NoMatch />;
  const centre = city().value?.centre ?? point;
  const query = { ...centre, ...onlyOrderable(), fulfilment: "pickup", limit: 1 } as const;
  return (
    <Shown<Page_RestaurantSummary>
      name="restaurants/any"
      read={() => answer("GET /v1/restaurants", { query })}
    >
      {({ data }) => (data.length > 0 ? <OutOfReach /> : <NoRestaurants />)}
    </Shown>
  );
};

const AllClosed = ({ of }: { of: RestaurantSummary[] }) => {
  const at = Math.min(...of.flatMap(({ next_open: next }) => (next ? Date.parse(next) : [])));
  return (
    <div class="card notice" role="status">
      <p class="strong">{t("all_closed")}</p>
      <p>
        {Number.isFinite(at)
          ? t("all_closed_hint", { day: day(at), time: time(at) })
          : t("come_back")}
      </p>
    </div>
  );
};

const PickUp = () => (
  <Button onPress={() => wishFor({ fulfilment: "pickup" })}>{first("pick_up")}</Button>
);

const OutOfReach = () => {
  const { door, fulfilment } = wish();
  if (!door) return <Empty icon="place" title={t("address_first")} />;
  if (fulfilment === "pickup") return <Empty icon="map" title={t("no_pickup_here")} />;
  return (
    <Empty icon="map" title={first("nobody_here")} action={<PickUp />}>
      {first("nobody_here_hint")}
    </Empty>
  );
};

const NoRestaurants = () => (
  <Empty
    icon="pot"
    title={t("no_restaurants")}
    action={<a href={inCity("/kitchen/")}>{t("register")}</a>}
  >
    {t("come_back")}
  </Empty>
);
