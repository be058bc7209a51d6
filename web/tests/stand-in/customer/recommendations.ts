/** Fake recommendations, for the tests that ask for them. Others get empty lists. */

import type { Recommendation } from "../../../src/core/schema.ts";
import type { Part } from "../server.ts";
import { menuOf } from "./menus.ts";

export const recommended: Recommendation[] = menuOf("res_1").dishes.map((dish, place) => ({
  dish_id: dish.dish_id,
  reason: place === 0 ? "order_again" : "popular",
  title: dish.title,
  price: dish.price,
  restaurant_id: "res_1",
  restaurant_name: "Ramen del Puerto",
}));

export const recommendationsPart = (): Part => ({
  "GET /v1/recommendations": () => ({ data: recommended }),
  "GET /v1/restaurants/{id}/recommendations": ({ query }) => ({
    data: recommended.map((dish) => (query.with ? { ...dish, reason: "goes_well" } : dish)),
  }),
});
