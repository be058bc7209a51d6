/** Converts between a restaurant and the fields of its profile. */

import type { Point, Profile, Restaurant } from "../../core/schema.ts";

/** Profile that leaves this restaurant as it is. The server keeps the fields that are left out. */
export const profileOf = (place: Restaurant): Profile => ({
  name: place.name,
  address: place.address,
  position: place.position,
  cuisines: place.cuisines,
  hours: place.hours,
  delivery_radius_m: place.delivery_radius_m,
  delivery_area: place.delivery_area,
  delivery_fee: place.delivery_fee.amount,
  minimum: place.minimum.amount,
  preparation_minutes: place.preparation_minutes,
  auto_accept: place.auto_accept,
  sample: place.sample,
  sample_hours: place.sample_hours,
});

/** Reads "41.15, -8.61", also with decimal commas or within the link of a map. */
export const pointOf = (typed: string): Point | undefined => {
  const found = /(-?\d+[.,]\d+)[\s,;/]+(-?\d+[.,]\d+)/.exec(typed.replaceAll("−", "-"));
  const [lat, lng] = (found ?? []).slice(1).map((text) => Number(text.replace(",", ".")));
  if (lat === undefined || lng === undefined) return undefined;
  return Math.abs(lat) <= 90 && Math.abs(lng) <= 180 ? { lat, lng } : undefined;
};

export const pointText = ({ lat, lng }: Point): string => `${lat.toFixed(5)}, ${lng.toFixed(5)}`;
