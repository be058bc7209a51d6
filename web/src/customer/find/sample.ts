/** Restaurants with an invented menu, such as those that were imported from a map. */

import type { RestaurantSummary } from "../../core/schema.ts";
import { city } from "../../screens/city.ts";

/** True if the city has left its test settings, so that invented menus cannot be ordered. */
export const blocksSamples = (): boolean => city().value?.samples_blocked ?? false;

export const isOrderable = (of: RestaurantSummary | undefined): boolean =>
  !(of?.sample && blocksSamples());

/** Parameter of lists and searches that leaves out restaurants that cannot take orders. */
export const onlyOrderable = () => ({ sample: blocksSamples() ? false : undefined });
