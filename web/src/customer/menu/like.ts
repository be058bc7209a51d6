/** Adds a restaurant to the favourites, or removes it. */

import { call } from "../../core/api/nodes.ts";
import { account, needLogin } from "../../core/login/session.ts";
import { favourites, loadFavourites } from "../favourites.ts";

export const isLiked = (restaurant_id: string): boolean =>
  account.value !== undefined &&
  (favourites().value?.restaurant_ids.includes(restaurant_id) ?? false);

/** Adds or removes a favourite. The icon changes only after the server has confirmed it. */
export const like = async (restaurant_id: string, on: boolean): Promise<void> => {
  if (!(await needLogin())) return;
  const path = { id: restaurant_id };
  if (on) await call("PUT /v1/me/favourites/restaurants/{id}", { path });
  else await call("DELETE /v1/me/favourites/restaurants/{id}", { path });
  await loadFavourites();
};
