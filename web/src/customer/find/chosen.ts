/** Filters and sort order for lists and searches. They stay until the app is closed. */

import { signal } from "@preact/signals";
import type { Point } from "../../core/schema.ts";
import { avoided } from "../../screens/dishes/avoid.ts";
import { wish } from "../wish.ts";
import { onlyOrderable } from "./sample.ts";

/** Value of `cuisine` that shows the favourite restaurants. */
export const LIKED = "liked";

export type Chosen = {
  /** Spellings of one cuisine, separated by commas. */
  cuisine?: string;
  /** `undefined` sorts lists by distance, and searches by relevance. */
  sort?: string;
  open?: boolean;
  /** Whether the delivery must be free. */
  free?: boolean;
  /** Whether the restaurant must have an offer. */
  offers?: boolean;
  /** Highest price of a dish, in the smallest units of the currency. */
  max_price?: number;
  max_minutes?: number;
  min_rating?: number;
  /** Price levels from "1" (cheap) to "4". */
  levels?: string[];
  diets?: string[];
};

export const chosen = signal<Chosen>({});

export const choose = (change: Chosen) => {
  chosen.value = { ...chosen.value, ...change };
};

/** Removes the filters. Allergens stay, because the warnings in menus depend on them. */
export const clearFilters = () => {
  chosen.value = {};
};

/** Number of choices in the dialog. The cuisine is not one of them. */
export const countChosen = (): number => {
  const { cuisine: _, ...others } = chosen.value;
  return Object.values(others).flat().filter(Boolean).length + avoided().allergens.length;
};

/** Whether there is a filter that {@link clearFilters} removes. */
export const isFiltered = (): boolean => Object.values(chosen.value).flat().some(Boolean);

/** Parameters of a list or search at this position. */
export const queryAt = (point: Point) => {
  const { cuisine, sort, open, free, offers, ...others } = chosen.value;
  const { max_price, max_minutes, min_rating, ...lists } = others;
  const { fulfilment, at } = wish();
  const joined = (values?: string[]) => values?.join(",") || undefined;
  return {
    ...point,
    ...onlyOrderable(),
    fulfilment,
    at,
    cuisine: cuisine === LIKED ? undefined : cuisine,
    sort,
    open_now: open || undefined,
    max_fee: free ? 0 : undefined,
    offers: offers || undefined,
    max_price,
    max_minutes,
    min_rating,
    price_level: joined(lists.levels),
    diet: joined(lists.diets),
    without: joined(avoided().allergens),
  };
};
