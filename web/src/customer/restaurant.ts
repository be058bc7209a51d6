/** Data of a restaurant and its menu, which several pages share. */

import { answer } from "../core/api/nodes.ts";
import { type Content, contentOf, type Read } from "../core/api/store.ts";
import type { Menu, Restaurant } from "../core/schema.ts";
import { wish } from "./wish.ts";

/**
 * Name of the stored content. It contains the address, because fee and delivery time depend on it.
 */
export const restaurantName = (id: string): string => {
  const point = wish().door?.point;
  return `restaurant/${id}/${point ? `${point.lat},${point.lng}` : ""}`;
};

export const readRestaurant =
  (id: string): Read<Restaurant> =>
  () =>
    answer("GET /v1/restaurants/{id}", { path: { id }, query: wish().door?.point ?? {} });

export const restaurantOf = (id: string): Content<Restaurant> =>
  contentOf<Restaurant>(restaurantName(id));

export const menuName = (id: string): string => `menu/${id}`;

export const readMenu =
  (id: string): Read<Menu> =>
  (known) =>
    answer("GET /v1/restaurants/{id}/menu", { path: { id }, headers: known });

export const menuOf = (id: string): Content<Menu> => contentOf<Menu>(menuName(id));
