/** Loads a restaurant and its menu. */

import { answer } from "../../core/api/nodes.ts";
import { type Content, contentOf, type Read } from "../../core/api/store.ts";
import type { Menu, Restaurant } from "../../core/schema.ts";
import { wish } from "../wish.ts";

export const readRestaurant =
  (id: string): Read<Restaurant> =>
  () =>
    answer("GET /v1/restaurants/{id}", { path: { id }, query: wish().door?.point ?? {} });

export const menuName = (id: string): string => `menu/${id}`;

export const readMenu =
  (id: string): Read<Menu> =>
  (known) =>
    answer("GET /v1/restaurants/{id}/menu", { path: { id }, headers: known });

export const menuOf = (id: string): Content<Menu> => contentOf<Menu>(menuName(id));
