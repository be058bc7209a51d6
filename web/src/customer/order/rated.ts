/**
 * Orders that were rated on this device. The API does not tell customers which orders they have
 * rated.
 */

import { signal } from "@preact/signals";
import { small } from "../../core/device/device.ts";

const NAME = "rated";
const MOST = 30;
const known = signal<string[] | undefined>();

const all = (): string[] => {
  known.value ??= small.read<string[]>(NAME) ?? [];
  return known.value;
};

export const isRated = (order_id: string): boolean => all().includes(order_id);

export const rememberRated = (order_id: string) => {
  known.value = [order_id, ...all().filter((one) => one !== order_id)].slice(0, MOST);
  small.write(NAME, known.value);
};
