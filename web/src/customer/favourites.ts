/** Favourite restaurants of the customer. */

import { answer } from "../core/api/nodes.ts";
import { type Content, contentOf } from "../core/api/store.ts";
import { account } from "../core/login/session.ts";
import type { Favourites } from "../core/schema.ts";

export const favourites = (): Content<Favourites> => contentOf<Favourites>("favourites");

export const loadFavourites = async (): Promise<void> => {
  if (account.peek()) await favourites().refresh(() => answer("GET /v1/me/favourites"));
};
