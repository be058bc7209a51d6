/** Data of a restaurant and its menu, which several pages share. */

import { type Content, contentOf } from "../core/api/store.ts";
import type { Restaurant } from "../core/schema.ts";
import { wish } from "./wish.ts";

/**
 * Name of the stored content. It contains the address, because fee and delivery time depend on it.
 */
export const restaurantName = (id: string): string => {
  const point = wish().door?.point;
  return `restaurant/${id}/${point ? `${point.lat},${point.lng}` : ""}`;
};

export const restaurantOf = (id: string): Content<Restaurant> =>
  contentOf<Restaurant>(restaurantName(id));
