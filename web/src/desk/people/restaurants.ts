/**
 * Names and positions of all restaurants in the city. They are loaded once and cached for all
 * pages.
 */

import { useEffect } from "preact/hooks";
import { call } from "../../core/api/nodes.ts";
import { type Content, contentOf } from "../../core/api/store.ts";
import type { RestaurantSummary } from "../../core/schema.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { now } from "../../core/time/clock.ts";
import { PAGE } from "../parts/rows.ts";
import { shortOf } from "../parts/short.ts";
import { courierName } from "../plans/courier-name.ts";

const FRESH_MS = 10 * 60_000;

const kept = (): Content<RestaurantSummary[]> => contentOf("restaurants");

const readAll = async (): Promise<RestaurantSummary[]> => {
  const all: RestaurantSummary[] = [];
  for (let cursor: string | undefined; ;) {
    const query = { limit: PAGE, cursor };
    const { data, next_cursor: next } = await call("GET /v1/admin/restaurants", { query });
    all.push(...data);
    if (!next) return all.sort((one, other) => one.name.localeCompare(other.name));
    cursor = next;
  }
};

/** Returns all restaurants. `fresh` loads them again. */
export const restaurants = async (fresh?: "fresh"): Promise<RestaurantSummary[]> => {
  const content = kept();
  const isOld = content.at === undefined || now() - content.at > FRESH_MS;
  if (fresh || isOld) {
    const read = async () => ({ value: await readAll(), status: 200, replayed: false });
    await (fresh ? content.refresh(read) : content.load(read));
  }
  if (content.value === undefined) throw content.error;
  return content.value;
};

/** Returns the restaurants that are loaded, by name. */
export const knownRestaurants = (): RestaurantSummary[] => kept().value ?? [];

/** Returns a restaurant if the list is already loaded. */
export const restaurant = (id: string | null | undefined): RestaurantSummary | undefined =>
  kept().value?.find(({ restaurant_id }) => restaurant_id === id);

/** Loads the restaurants for a component that shows their names. */
export const useRestaurants = () => useEffect(() => void restaurants().catch(() => undefined), []);

/** Name of a restaurant or courier, or the end of any other id. */
export const nameOf = (id: string): string => {
  if (id.startsWith("cou_")) return courierName(id);
  if (!id.startsWith("res_")) return shortOf(id);
  return restaurant(id)?.name ?? `${say("kind", "restaurant")} ${shortOf(id)}`;
};

const plain = (text: string) => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();

/** Whether a name contains these words. Upper case and accents are ignored. */
export const like = (name: string, words: string): boolean =>
  plain(words)
    .split(/\s+/)
    .every((word) => plain(name).includes(word));
