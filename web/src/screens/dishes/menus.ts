/** Prepares a menu for display: texts in the user's language, availability, and prices. */

import { groupsOf, isThere } from "../../core/food/options.ts";
import { language } from "../../core/language.ts";
import type { BasketLine, Dish, Fulfilment, Menu } from "../../core/schema.ts";
import { isWithin } from "./hours.ts";
import { type Chosen, unitOf } from "./prices.ts";

type Words = Record<string, string>;

/** Text in the user's language, or else in any other. */
export const inWords = (words: Words | undefined): string =>
  words?.[language.value] ?? Object.values(words ?? {})[0] ?? "";

/** Reason why a dish cannot be ordered for this time. `undefined` if it can. */
export const whyNot = (menu: Menu, dish: Dish, at: number): "sold_out" | "not_then" | undefined => {
  const has = groupsOf(menu, dish).every(
    (group) => group.min === 0 || group.options.some((option) => isThere(option.stock)),
  );
  if (!isThere(dish.stock) || !has) return "sold_out";
  const category = menu.categories.find(({ dish_ids: ids }) => ids.includes(dish.dish_id));
  const windows = [dish.windows, category?.windows].filter((hours) => hours != null);
  return windows.every((hours) => isWithin(hours, at)) ? undefined : "not_then";
};

/** Line of a basket with its texts and its price from the menu. */
export type ShownLine = {
  line: BasketLine;
  title: string;
  options: string;
  /** Price of the line. `undefined` if the menu no longer contains the dish. */
  total?: number;
};

/** Describes the chosen options: "Extra egg, 2 × nori" */
export const optionWords = (menu: Menu, chosen: Chosen[]): string => {
  const all = menu.option_groups.flatMap((group) => group.options);
  const words = chosen.flatMap(({ option_id, quantity = 1 }) => {
    const option = all.find((one) => one.option_id === option_id);
    if (!option) return [];
    return quantity > 1 ? `${quantity} × ${inWords(option.title)}` : inWords(option.title);
  });
  return words.join(", ");
};

/** Adds the texts and prices of the menu to the lines of a basket. */
export const shownLines = (
  menu: Menu,
  lines: BasketLine[],
  fulfilment: Fulfilment,
  at: number,
): ShownLine[] =>
  lines.map((line) => {
    const dish = menu.dishes.find((one) => one.dish_id === line.dish_id);
    const options = line.options ?? [];
    if (!dish) return { line, title: "", options: "" };
    const unit = unitOf(menu, dish, options, fulfilment, at);
    const total = unit * (line.quantity ?? 1);
    return { line, title: inWords(dish.title), options: optionWords(menu, options), total };
  });

/** Total price of these lines. */
export const sumOf = (lines: ShownLine[]): number =>
  lines.reduce((sum, { total }) => sum + (total ?? 0), 0);
