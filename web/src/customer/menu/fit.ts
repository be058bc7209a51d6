/** Compares dishes and baskets with the allergens and diets that a customer has chosen. */

import { type Contents, contentsOf, foundIn, isFreeOf } from "../../core/food/contents.ts";
import { groupsOf, isThere, partsOf, preselected } from "../../core/food/options.ts";
import type { BasketLine, Dish, Menu, OptionGroup, ReceiptLine } from "../../core/schema.ts";
import type { Avoided } from "../../screens/dishes/avoid.ts";

/** Whether the required number of options can be chosen without these allergens. */
const canAvoid = ({ min, options }: OptionGroup, allergens: string[]): boolean => {
  if (allergens.length === 0) return true;
  const free = options.filter((one) => isThere(one.stock) && isFreeOf(contentsOf(one), allergens));
  return free.reduce((sum, one) => sum + (one.max_quantity ?? 1), 0) >= min;
};

/** Diets of a dish. It is not shown as gluten-free beside contents that warn of gluten. */
export const dietsOf = (dish: Dish, contents = contentsOf(dish)): string[] =>
  (dish.diet ?? []).filter(
    (one) => one !== "gluten_free" || foundIn(contents, ["gluten"]).length === 0,
  );

/** Whether a dish can be ordered in a way that suits the customer. */
export const isFit = (menu: Menu, dish: Dish, { allergens, diets }: Avoided): boolean =>
  isFreeOf(contentsOf(dish), allergens) &&
  groupsOf(menu, dish).every((group) => canAvoid(group, allergens)) &&
  diets.every((one) => dietsOf(dish).includes(one));

/** Whether a preselected option, or every choice in a required group, may have these allergens. */
export const hasRiskyOptions = (menu: Menu, dish: Dish, allergens: string[]): boolean =>
  groupsOf(menu, dish).some(
    (group) =>
      !canAvoid(group, allergens) ||
      preselected(group).some((option) => !isFreeOf(contentsOf(option), allergens)),
  );

/** Contents of a line. `priced` is the server's view of it, which may be newer than the menu. */
export const contentsOfLine = (menu: Menu, line: BasketLine, priced?: ReceiptLine): Contents =>
  contentsOf(...partsOf(menu, line), ...(priced ? [priced] : []));
