/**
 * Data about deliveries that only this phone stores, because the server does not send it again: the
 * restaurant of the food, attempts to reach the customer, and additional proofs that were required
 * at the door.
 */

import { type ReadonlySignal, signal } from "@preact/signals";
import { small } from "../../core/device/device.ts";
import type { Assigned, Stop } from "../../core/schema.ts";

export type Memory = {
  /** Restaurant to which the courier returns the food if nobody accepts it. */
  kitchen?: Stop;
  /** Public number of the restaurant: `null` if it has none, `undefined` until it was loaded. */
  kitchen_phone?: string | null;
  /** Time at which the courier came to the door, in milliseconds. */
  at_door?: number;
  /** Times at which the courier rang the bell or called. */
  attempts: number[];
  /** Proofs that the server has required since the courier accepted the delivery. */
  needed: string[];
  /** Number of PINs that can still be tried after a wrong one. */
  tries_left?: number;
  /** Whether a photo was sent to the support, which completes the delivery if no PIN works. */
  is_with_support?: boolean;
  /** Whether the courier has reported that they cannot ride on. */
  is_stuck?: boolean;
};

const NAME = "deliveries";
export const NOTHING: Memory = { attempts: [], needed: [] };

const kept = signal<Record<string, Memory>>({});

/** Reads the stored data. Must be called once, after the app has set its name for the storage. */
export const openMemory = () => {
  kept.value = small.read(NAME) ?? {};
};

/** Stored data of each delivery, by the id of the order. */
export const memories: ReadonlySignal<Record<string, Memory>> = kept;

export const memoryOf = (order_id: string): Memory => kept.value[order_id] ?? NOTHING;

export const remember = (order_id: string, more: Partial<Memory>) => {
  write({ ...kept.peek(), [order_id]: { ...NOTHING, ...kept.peek()[order_id], ...more } });
};

/** Stores the restaurants of these deliveries, and deletes the data of all others. */
export const rememberOnly = (deliveries: Assigned[]) => {
  const own = deliveries.map(({ order_id, stops }): [string, Memory] => {
    const known = kept.peek()[order_id] ?? NOTHING;
    return [order_id, { ...known, kitchen: stops.find(isKitchen) ?? known.kitchen }];
  });
  write(Object.fromEntries(own));
};

const isKitchen = ({ kind, from_courier }: Stop) => kind === "pickup" && !from_courier;

const write = (memories: Record<string, Memory>) => {
  if (JSON.stringify(memories) === JSON.stringify(kept.peek())) return;
  kept.value = memories;
  small.write(NAME, memories);
};
