/** List of favourite restaurants, with fees and times for the current address. */

import { useEffect } from "preact/hooks";
import { call, type Done } from "../../core/api/nodes.ts";
import type { Point, RestaurantSummary } from "../../core/schema.ts";
import { t } from "../../core/texts/customer-find/index.ts";
import { Shown } from "../../screens/shown.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Skeleton } from "../../ui/skeleton.tsx";
import { favourites, loadFavourites } from "../favourites.ts";
import { RestaurantList } from "./restaurant-row.tsx";

const MOST = 20;

const read = async (ids: string[], point: Point): Promise<Done<RestaurantSummary[]>> => {
  const asked = ids.map((id) => call("GET /v1/restaurants/{id}", { path: { id }, query: point }));
  const answers = await Promise.allSettled(asked);
  // If one of the restaurants no longer exists, the others are still shown.
  const value = answers.flatMap((one) => (one.status === "fulfilled" ? [one.value] : []));
  return { value, status: 200, replayed: false };
};

export const Liked = ({ point }: { point: Point }) => {
  useEffect(() => {
    void loadFavourites();
  }, []);
  const known = favourites().value;
  if (!known) return <Skeleton />;
  const ids = known.restaurant_ids.slice(-MOST).reverse();
  if (ids.length === 0) {
    return (
      <Empty icon="heart" title={t("none_liked")}>
        {t("none_liked_hint")}
      </Empty>
    );
  }
  return (
    <Shown<RestaurantSummary[]>
      key={ids.join()}
      name={`liked/${point.lat},${point.lng}/${ids.join()}`}
      read={() => read(ids, point)}
    >
      {(restaurants) => <RestaurantList of={restaurants} />}
    </Shown>
  );
};
