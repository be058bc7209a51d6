/** Finds the city of the page: by its link, the last choice, or the position of the device. */

import { healthOf, readOnce } from "../core/api/nodes.ts";
import { atMost } from "../core/api/patience.ts";
import {
  cities,
  cityOfId,
  findCity,
  hasCities,
  inCity,
  type ListedCity,
  linkedCity,
  openCity,
} from "../core/cities.ts";
import { keepForCity, large, small } from "../core/device/device.ts";
import { visit } from "../core/history.ts";
import type { City, Point } from "../core/schema.ts";

/** Maximum time that the start waits for the position of the device. */
const START_POSITION_MS = 2_000;
const POSITION_MS = 15_000;

export const positionOfDevice = (): Promise<Point> =>
  new Promise((resolve, reject) => {
    const found = ({ coords }: GeolocationPosition) =>
      resolve({ lat: coords.latitude, lng: coords.longitude });
    const options = { enableHighAccuracy: true, timeout: POSITION_MS, maximumAge: 60_000 };
    navigator.geolocation.getCurrentPosition(found, reject, options);
  });

/** Asks the directory for the city that delivers to a place. */
export const cityAt = async ({ lat, lng }: Point): Promise<ListedCity | undefined> =>
  findCity((await readOnce<ListedCity>(`/v1/route?lat=${lat}&lng=${lng}`))?.value?.slug);

/** Reads and stores the list of cities. Empty at a node, and `undefined` without an answer. */
const readCities = async (): Promise<ListedCity[] | undefined> => {
  // Asking a node for cities would count as an error in its metrics, at each start of an app.
  const isNode = cities.value.length === 0 && (await healthOf(""));
  const read = isNode ? undefined : await readOnce<{ data?: ListedCity[] }>("/v1/cities");
  const all = isNode || read?.status === 404 ? [] : read?.value?.data;
  const list = all?.map(({ slug, number, name }) => ({ slug, number, name }));
  if (list) small.write("cities", list);
  return list;
};

/** Number of the city whose data is stored without a number. `undefined` on a new device. */
const firstCity = async (): Promise<number | undefined> =>
  small.read<number>("first-city") ??
  cityOfId(small.read("last")) ??
  (await large.read<{ value: City }>("content", "city").catch(() => undefined))?.value.number;

const cityOfDevice = async () => {
  const { state } = await navigator.permissions.query({ name: "geolocation" });
  return state === "granted" ? cityAt(await positionOfDevice()) : undefined;
};

/** Uses a list that came after the start. If it changes the page's city, the page starts again. */
const update = (list: ListedCity[] | undefined) => {
  if (!list) return;
  const open = openCity.value;
  const isSame = ({ slug, number }: ListedCity) => slug === open?.slug && number === open.number;
  if (list.some(isSame)) cities.value = list;
  // A full storage keeps the old list, with which the page would start again and again.
  else if ((open || list[0]) && small.isStored("cities")) {
    location.reload();
  }
};

/** Selects the city for requests and stored data. Returns `false` if the user must choose one. */
export const enterCity = async (): Promise<boolean> => {
  const stored = small.read<ListedCity[]>("cities");
  cities.value = stored ?? [];
  const linked = linkedCity(location.href);
  const fresh = readCities();
  const isKnown =
    linked === undefined || findCity(linked) || linked === cityOfId(small.read("last"));
  if (!(stored && isKnown)) cities.value = (await fresh) ?? cities.value;
  const [listed] = cities.value;
  if (listed) {
    const first = await firstCity();
    let city = hasCities() ? findCity(linked ?? small.read("last-city") ?? first) : listed;
    if (linked === undefined) city ??= await atMost(START_POSITION_MS, cityOfDevice());
    if (!city) return false;
    openCity.value = city;
    keepForCity(city.number, first ?? listed.number);
    small.write("first-city", first ?? listed.number);
    small.write("last-city", city.number);
    // The address keeps this tab in its city, whatever other tabs choose.
    visit(inCity(location.pathname + location.search) + location.hash, "replace");
  }
  void fresh.then(update);
  return true;
};
