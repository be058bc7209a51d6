/**
 * Names of diets and of the 14 allergens that must be declared in the EU, in the user's language.
 */

import type { Contents } from "../../core/food/contents.ts";
import { list } from "../../core/format.ts";
import { t } from "../../core/texts/kitchen/index.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";

/** Name of an allergen. One that this version does not know keeps its name from the API. */
export const allergen = (name: string): string => t.find(`allergen_${name}`) ?? name;

/** Describes allergens and age: "Contains milk. Ages 18 and over." */
export const contentsWords = ({ declared, named, isStated, age }: Contents): string =>
  [
    declared.length > 0 && t("contains", { allergens: list(declared.map(allergen)) }),
    !isStated && t(declared.length > 0 ? "partly_stated" : "not_stated"),
    named.length > 0 && t("text_names", { allergens: list(named.map(allergen)) }),
    isStated && declared.length + named.length === 0 && t("contains_nothing"),
    age > 0 && t("from_age", { age }),
  ]
    .filter(Boolean)
    .join(" ");

export const DIETS = [
  "vegan",
  "vegetarian",
  "halal",
  "kosher",
  "gluten_free",
  "lactose_free",
  "low_sugar",
  "organic",
] as const;

export const diet = (name: string): string => m.find(`diet_${name}`) ?? name;
