/** Data of the city. Formats, map and requests change when it is loaded. */

import { effect } from "@preact/signals";
import { answer, knowNodes, loadFile, pauseFor } from "../core/api/nodes.ts";
import { Content } from "../core/api/store.ts";
import { hasCities, openCity } from "../core/cities.ts";
import { small } from "../core/device/device.ts";
import { customs, dayBeginsHour, lacksRegion, setRegion } from "../core/format.ts";
import { findLanguage } from "../core/language.ts";
import type { City, CityMap } from "../core/schema.ts";
import { Ground, ground, type TileFile } from "../map/tiles.ts";
import { applyBrand } from "./brand.ts";

/** It is not one of the contents of an account, which a logout deletes. */
const known = new Content<City>("city");

/**
 * Name, currency, nodes and map of the city. The last known data is available without a network.
 */
export const city = (): Content<City> => known;

const read = () => answer("GET /v1/city");
/** Loads the data of the city again, for example after an interruption. */
export const loadCity = (): Promise<void> => city().refresh(read);

/** Selects the language. The script for packs is loaded only if the city has or had some. */
export const selectLanguage = async (of?: City): Promise<void> => {
  const hasPacks = of?.packs ?? small.read<object>("packs");
  const script = hasPacks && (await import("../core/texts/packs.ts").catch(() => undefined));
  return script ? script.selectPack(of) : findLanguage(of?.language);
};

/**
 * Applies the data of the city to formats, map and requests, also after changes. Must be called
 * once.
 */
export const followCity = (): Promise<void> => {
  // Without the list of cities, a directory can still follow the link.
  const named = openCity.value?.slug ?? new URLSearchParams(location.search).get("city");
  if (named) knowNodes([], named);
  lacksRegion.value = true;
  effect(() => {
    const { value } = city();
    if (!value) return;
    // Only a directory reaches all cities. If the city names this one, the others are its copies.
    const isUsable = !hasCities() || value.nodes.includes(location.origin);
    knowNodes(isUsable ? value.nodes : [], openCity.value?.slug ?? value.slug);
    setRegion(value.time_zone, value.country ?? undefined, value.currency, value.decimals);
    customs.value = value.customs ?? {};
    dayBeginsHour.value = value.day_begins_hour ?? 0;
    void selectLanguage(value);
    applyBrand(value);
    follow(value.map ?? undefined);
  });
  return city().loadUntilAnswered(read);
};

let hash: string | undefined;
/** Uses another map if its hash has changed. The tiles of a map never change. */
const follow = (map: CityMap | undefined) => {
  if (map?.hash === hash) return;
  hash = map?.hash;
  const load = (level: number, x: number, y: number) =>
    loadFile<TileFile>(`/map/${hash}/${level}/${x}/${y}.json`).catch(async (error) => {
      // The city has a new map. The pause keeps the tile from being requested again at once.
      if (error.code === "map_unknown") await loadCity().then(() => pauseFor(2_000));
      throw error;
    });
  ground.value = map && new Ground({ ...map, load });
};
