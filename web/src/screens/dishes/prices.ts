/**
 * Prices of dishes with their options, by the menu. The final price comes from the server as a
 * quote.
 */

import { groupsOf } from "../../core/food/options.ts";
import type { Dish, Fulfilment, Menu, OptionGroup } from "../../core/schema.ts";
import { isWithin } from "./hours.ts";

/** Option that was chosen for a dish, with its quantity. */
export type Chosen = { option_id: string; quantity?: number };

/** Price of a dish without options. If several special prices match, the first one is used. */
export const priceOf = (dish: Dish, fulfilment: Fulfilment, at: number): number => {
  const special = dish.prices_by?.find(
    (price) =>
      (!price.fulfilment || price.fulfilment === fulfilment) &&
      (!price.windows || isWithin(price.windows, at)),
  );
  return (special ?? dish).price.amount;
};

/**
 * Price of the chosen options in one group. The group can include some options for free, which are
 * the cheapest ones.
 */
export const addedBy = (group: OptionGroup, chosen: Chosen[]): number => {
  const prices = group.options.flatMap((option) => {
    const quantity = chosen.find((one) => one.option_id === option.option_id)?.quantity ?? 1;
    const isChosen = chosen.some((one) => one.option_id === option.option_id);
    return isChosen ? Array.from({ length: quantity }, () => option.price.amount) : [];
  });
  const paid = prices.sort((a, b) => a - b).slice(group.free ?? 0);
  return paid.reduce((sum, price) => sum + price, 0);
};

/** Price of one dish with its chosen options. */
export const unitOf = (
  menu: Menu,
  dish: Dish,
  chosen: Chosen[],
  fulfilment: Fulfilment,
  at: number,
): number =>
  groupsOf(menu, dish).reduce(
    (sum, group) => sum + addedBy(group, chosen),
    priceOf(dish, fulfilment, at),
  );
