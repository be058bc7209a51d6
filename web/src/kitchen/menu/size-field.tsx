/** Field for the room that a dish takes in a courier's bag. */

import type { Signal } from "@preact/signals";
import type { Dish, DishSize } from "../../core/schema.ts";
import { s } from "../../core/texts/dish-sizes/index.ts";
import { Select } from "../../ui/forms/select.tsx";
import { into } from "../into.ts";

const SIZES = ["auto", "tiny", "small", "half", "regular", "large", "tray"] as const;

export const SizeField = ({ size, dish }: { size: Signal<DishSize | undefined>; dish?: Dish }) => (
  <Select<DishSize>
    label={s("size")}
    value={size.value ?? dish?.size ?? "auto"}
    options={SIZES.map((value) => ({ value, text: s(value) }))}
    onChange={into(size)}
  />
);
