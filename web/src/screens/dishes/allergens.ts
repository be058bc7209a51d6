/** Diets and allergens, with their names in the user's language. */

import { t } from "../../core/texts/customer-menu/index.ts";

export const DIETS = [
  "vegan",
  "vegetarian",
  "halal",
  "kosher",
  "gluten_free",
  "lactose_free",
] as const;

/** Translates allergens. One that this version does not know keeps its name from the API. */
export const allergenWords = (names: string[]): string[] =>
  names.map((name) => t.find(`has_${name}`) ?? name.replaceAll("_", " "));
