/** Address and time for the next order. All pages use them, and they are stored on the device. */

import { signal } from "@preact/signals";
import { keptAs, small } from "../core/device/device.ts";
import { onForget } from "../core/login/session.ts";
import type { Point, SavedAddress } from "../core/schema.ts";
import { now } from "../core/time/clock.ts";
import { later } from "./from-later.tsx";

/** Address that the customer has entered. */
export type Door = {
  /** Street and number, for example "Calle del Faro 12". */
  street: string;
  point: Point;
  /** Whether the house number is missing, so that a courier would not find the door. */
  lacksNumber?: boolean;
  /** Floor or flat, such as "2B", or the house number if the street has none. */
  unit?: string;
  /** Note for the courier. */
  note?: string;
  /** Name and id of a saved address. */
  label?: string;
  address_id?: string;
};

export type Fulfilment = "delivery" | "pickup";

/** Address, time, and the choice between delivery and pickup. */
export type Wish = {
  door?: Door;
  fulfilment: Fulfilment;
  /** Start of a time slot. `undefined` means as soon as possible. */
  at?: string;
};

const NAME = "wish";
const DOORS = "doors";
/** Maximum number of recently used addresses that are stored. */
const MOST_DOORS = 5;

const kept = signal<Wish>({ fulfilment: "delivery" });
const doors = signal<Door[]>([]);

/**
 * Reads the stored address and time. Must be called once, after the app has set its name for the
 * storage.
 */
export const recallWish = () => {
  read();
  // Another tab has changed them, or has logged out.
  window.addEventListener("storage", ({ key }) => {
    if (key === keptAs(NAME) || key === keptAs(DOORS)) read();
  });
};

const read = () => {
  kept.value = small.read<Wish>(NAME) ?? { fulfilment: "delivery" };
  doors.value = small.read<Door[]>(DOORS) ?? [];
};

/** Current address and time. A time in the past is removed. */
export const wish = (): Wish => {
  const { at, ...rest } = kept.value;
  return at && Date.parse(at) > now() ? { ...rest, at } : rest;
};

/** Chosen time that has passed. The payment page asks for another one. */
export const missedTime = (): string | undefined => (wish().at ? undefined : kept.value.at);

/** Time for which prices and opening hours are shown. */
export const wantedAt = (): number => {
  const { at } = wish();
  return at ? Date.parse(at) : now();
};

/** Changes the given fields and keeps the others. */
export const wishFor = (change: Partial<Wish>) => {
  kept.value = { ...kept.value, ...change };
  small.write(NAME, kept.value);
  if (change.door) remember(change.door);
};

/** Addresses that were used on this device, the last one first. */
export const recentDoors = (): Door[] => doors.value;

onForget(
  () => {
    doors.value = [];
    wishFor({ door: undefined, at: undefined, fulfilment: "delivery" });
  },
  NAME,
  DOORS,
);

/** Removes an address from the recent ones. */
export const forgetDoor = (lines: string) => {
  doors.value = doors.value.filter((door) => doorLines(door) !== lines);
};

const remember = (door: Door) => {
  const others = doors.value.filter(({ street }) => street !== door.street);
  doors.value = [door, ...others].slice(0, MOST_DOORS);
  small.write(DOORS, doors.value);
};

/** Formats an address: "Calle del Faro 12, 2B" */
export const doorLines = ({ street, unit, lacksNumber }: Door): string =>
  (lacksNumber && unit && later.value?.withNumberFirst(street, unit.trim())) ||
  [street, unit?.trim()].filter(Boolean).join(", ");

/** Converts a saved address to the format of this app. */
export const doorOf = (saved: SavedAddress): Door => ({
  street: saved.lines,
  point: saved.point,
  note: saved.door_note ?? undefined,
  label: saved.label ?? undefined,
  address_id: saved.address_id,
});
