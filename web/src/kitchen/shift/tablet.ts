/** Settings of this tablet: its restaurant, whether it prints, and whether a shift is running. */

import { type ReadonlySignal, signal } from "@preact/signals";
import { small } from "../../core/device/device.ts";
import { me } from "../../core/login/session.ts";
import type { Workplace } from "../../core/schema.ts";

export type Tablet = {
  restaurant_id: string;
  /** Whether this tablet prints the tickets. One tablet of each restaurant should do it. */
  prints: boolean;
  /** Whether a shift is running. The tablet then rings, and its screen stays on. */
  isOn: boolean;
};

const chosen = signal<Tablet | undefined>();
/** Current settings. `undefined` if no shift was ever started here. */
export const tablet: ReadonlySignal<Tablet | undefined> = chosen;

/** Reads the settings that were stored on the device. */
export const recallTablet = () => {
  chosen.value = small.read<Tablet>("tablet");
};

export const changeTablet = (change: Partial<Tablet>) => {
  const before = chosen.peek() ?? { restaurant_id: "", prints: false, isOn: false };
  chosen.value = { ...before, ...change };
  small.write("tablet", chosen.value);
};

/**
 * Restaurant of this tablet with the user's role there. Outside a shift it is the user's first
 * restaurant, unless they have chosen another. `undefined` if the user does not work there.
 */
export const workplace = (): Workplace | undefined => {
  const places = me.value?.restaurants ?? [];
  const found = places.find(({ restaurant_id: id }) => id === chosen.value?.restaurant_id);
  return isOnShift() ? found : (found ?? places[0]);
};

export const isOnShift = (): boolean => chosen.value?.isOn ?? false;

/** Path parameter with the id of the restaurant, for all requests. */
export const here = (): { id: string } => ({
  id: (workplace() ?? chosen.value)?.restaurant_id ?? "",
});

/** Whether the user is a manager or owner, who can change the menu, hours, money and staff. */
export const manages = (): boolean => {
  const role = workplace()?.role;
  return role === "manager" || role === "owner";
};
