/**
 * Options of a line. In the apps a line has exactly the extras that it lists. The server adds
 * preselected options to each group without a choice, unless the line refuses that group.
 */

import type { BasketLine, Dish, DishOption, Menu, OptionGroup, Stock } from "../schema.ts";

/** Whether a dish or option is available. */
export const isThere = (stock: Stock | undefined): boolean =>
  stock?.state !== "out_of_stock" && stock?.state !== "hidden" && stock?.left !== 0;

/** Option groups of a dish, in the order of the menu. */
export const groupsOf = (menu: Menu, dish: Dish): OptionGroup[] =>
  dish.option_group_ids.flatMap(
    (id) => menu.option_groups.find((group) => group.option_group_id === id) ?? [],
  );

const dishOf = (menu: Menu, line: BasketLine): Dish | undefined =>
  menu.dishes.find(({ dish_id: id }) => id === line.dish_id);

const chosenIn = ({ options }: OptionGroup, line: BasketLine): DishOption[] =>
  options.filter(({ option_id: id }) => line.options?.some((one) => one.option_id === id));

/** Prepares a line for the server: refuses the preselected extras that it does not list. */
export const withRefusals = (menu: Menu, line: BasketLine): BasketLine => {
  const dish = dishOf(menu, line);
  const refused = (dish ? groupsOf(menu, dish) : [])
    .filter(({ min, options }) => min === 0 && options.some((option) => option.default))
    .filter((group) => chosenIn(group, line).length === 0)
    .map((group) => group.option_group_id);
  return refused.length > 0 ? { ...line, none_of: refused } : line;
};

/**
 * The dish of a line and the options that come with it. A required group without a choice brings
 * its preselected options. Empty if the dish is not on the menu.
 */
export const partsOf = (menu: Menu, line: BasketLine): (Dish | DishOption)[] => {
  const dish = dishOf(menu, line);
  if (!dish) return [];
  const options = groupsOf(menu, dish).flatMap((group) => {
    const chosen = chosenIn(group, line);
    const isOpen = group.min > 0 && chosen.length === 0;
    return isOpen ? group.options.filter((option) => option.default) : chosen;
  });
  return [dish, ...options];
};

/** Preselected options of a group that are available. */
export const preselected = ({ options }: OptionGroup): DishOption[] =>
  options.filter((option) => option.default && isThere(option.stock));
