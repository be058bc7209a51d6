/** Menu as customers see it. It is used to find replacements for missing dishes. */

import { answer } from "../../core/api/nodes.ts";
import type { Contents } from "../../core/food/contents.ts";
import { groupsOf, isThere, preselected } from "../../core/food/options.ts";
import type { Dish, Menu, OptionGroup, ReceiptLine } from "../../core/schema.ts";
import { followed } from "../shift/followed.ts";
import { here } from "../shift/tablet.ts";

export const sold = followed<Menu>(
  () => `sold/${here().id}`,
  (known) =>
    answer("GET /v1/restaurants/{id}/menu", {
      path: here(),
      query: { or_empty: true },
      headers: known,
    }),
);

/** Dishes that can replace a line: available now, and not more expensive. */
export const substitutes = (menu: Menu, line: ReceiptLine): Dish[] => {
  const most = line.total.amount / line.quantity;
  return menu.dishes.filter(
    ({ dish_id: id, price, available_now: isSold }) =>
      isSold && price.amount <= most && id !== line.dish_id,
  );
};

/** Option groups of a dish that are required or have preselected options. */
export const questions = (menu: Menu, dish: Dish): OptionGroup[] =>
  groupsOf(menu, dish).filter(({ min, options }) => min > 0 || options.some((one) => one.default));

/** Preselected options of each group, and as many others as the group requires. */
export const firstAnswers = (groups: OptionGroup[]): string[] =>
  groups.flatMap((group) => {
    const first = preselected(group);
    const others = group.options.filter((one) => !one.default && isThere(one.stock));
    return [...first, ...others]
      .slice(0, Math.max(group.min, first.length))
      .map((one) => one.option_id);
  });

/**
 * Allergens of the replacement that the original dish does not have. The customer must agree to
 * them.
 */
export const newAllergens = (line: ReceiptLine, { declared, named }: Contents): string[] =>
  [...declared, ...named].filter((one) => !line.allergens?.includes(one));
