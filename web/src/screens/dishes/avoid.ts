/**
 * Allergens and diets that the customer has chosen. They are stored on the device and apply to
 * every menu. The allergens also filter lists and searches.
 */

import { signal } from "@preact/signals";
import { small } from "../../core/device/device.ts";

export type Avoided = {
  /** Allergens that a dish must not contain. */
  allergens: string[];
  /** Diets that a dish must be suitable for. */
  diets: string[];
};

const NAME = "avoid";
const kept = signal<Avoided>({ allergens: [], diets: [] });
/**
 * By account, its filter when it was last compared with this one. The two are read and stored
 * together, because what the page's filter lacks of it counts as removed by the user.
 */
let agreed: Record<string, Avoided> = {};

const store = () => small.write(NAME, { ...kept.peek(), agreed });

/** Reads the stored choice. Must be called once, after the app has set its name for the storage. */
export const recallAvoided = () => {
  const stored = small.read<Avoided & { agreed?: typeof agreed }>(NAME);
  if (!stored) return;
  agreed = stored.agreed ?? {};
  kept.value = { allergens: stored.allergens, diets: stored.diets };
};

export const avoided = (): Avoided => kept.value;

export const avoid = (change: Partial<Avoided>) => {
  kept.value = { ...kept.value, ...change };
  store();
};

export const agreedFilters = () => agreed;

export const keepAgreed = (filters: typeof agreed) => {
  agreed = filters;
  store();
};

export const countAvoided = (): number => kept.value.allergens.length + kept.value.diets.length;
