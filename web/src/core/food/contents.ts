/**
 * Allergens and minimum age of food. Allergens are not stated, none, or a list. Only a statement
 * makes food free of an allergen: the words of a menu can warn, and prove nothing.
 */

import type { Allergen, Dish, DishOption, ReceiptLine } from "../schema.ts";

/** The 14 allergens that must be declared in the EU. */
export const ALLERGENS = [
  "gluten",
  "crustaceans",
  "eggs",
  "fish",
  "peanuts",
  "soybeans",
  "milk",
  "nuts",
  "celery",
  "mustard",
  "sesame",
  "sulphites",
  "lupin",
  "molluscs",
] as const;

export type Food = Dish | DishOption | ReceiptLine;

export type Contents = {
  /** Allergens that the restaurant declares. */
  declared: Allergen[];
  /** Further allergens that the words of the menu name. */
  named: Allergen[];
  /** Whether every part has a statement. If not, any allergen may be present. */
  isStated: boolean;
  /** Minimum age in years, or 0. */
  age: number;
};

/** A list is a statement only for a dish. Options and lines may list just a part's allergens. */
const isStated = (food: Food): boolean =>
  "option_group_ids" in food
    ? Boolean(food.no_allergens || food.allergens?.length)
    : Boolean(food.allergens_stated);

/** Contents of all these parts together, such as a dish and its chosen options. */
export const contentsOf = (...parts: Food[]): Contents => {
  const declared = new Set(parts.flatMap((part) => part.allergens ?? []));
  const named = parts.flatMap((part) => ("named_allergens" in part && part.named_allergens) || []);
  return {
    declared: [...declared],
    named: [...new Set(named)].filter((one) => !declared.has(one)),
    isStated: parts.length > 0 && parts.every(isStated),
    age: Math.max(0, ...parts.map((part) => part.min_age ?? 0)),
  };
};

/** Those of these allergens that the food declares or names. */
export const foundIn = ({ declared, named }: Contents, allergens: string[]): Allergen[] =>
  [...declared, ...named].filter((one) => allergens.includes(one));

/** Whether food may be offered without a warning to somebody who avoids these allergens. */
export const isFreeOf = (contents: Contents, allergens: string[]): boolean =>
  allergens.length === 0 || (contents.isStated && foundIn(contents, allergens).length === 0);
