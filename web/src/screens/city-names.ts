/** Names the cities that an export or an erasure has not reached. */

import { cityName } from "../core/cities.ts";
import { list } from "../core/format.ts";
import type { OtherCity } from "../core/schema.ts";

export const cityNames = (cities: OtherCity[]): string =>
  list(cities.map(({ number }) => cityName(number)));
