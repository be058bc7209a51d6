/**
 * Light or dark design. In sunlight a dark screen cannot be read, so it can be chosen independently
 * of the phone's setting.
 */

import { type ReadonlySignal, signal } from "@preact/signals";
import { small } from "../../core/device/device.ts";

export const LOOKS = ["auto", "light", "dark"] as const;
export type Look = (typeof LOOKS)[number];

const NAME = "look";
const chosen = signal<Look>("auto");
export const look: ReadonlySignal<Look> = chosen;

const apply = (next: Look) => {
  chosen.value = next;
  if (next === "auto") delete document.documentElement.dataset.scheme;
  else document.documentElement.dataset.scheme = next;
};

/** Applies the design that was chosen on this phone. Must be called once. */
export const startLook = () => apply(small.read<Look>(NAME) ?? "auto");

export const chooseLook = (next: Look) => {
  small.write(NAME, next);
  apply(next);
};
