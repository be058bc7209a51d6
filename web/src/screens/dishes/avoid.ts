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

/** Reads the stored choice. Must be called once, after the app has set its name for the storage. */
export const recallAvoided = () => {
  kept.value = small.read<Avoided>(NAME) ?? kept.value;
};

export const avoided = (): Avoided => kept.value;

export const avoid = (change: Partial<Avoided>) => {
  kept.value = { ...kept.value, ...change };
  small.write(NAME, kept.value);
};

export const countAvoided = (): number => kept.value.allergens.length + kept.value.diets.length;
