/** Free time slots of a restaurant. They change with the couriers' work and shifts. */

import { useEffect } from "preact/hooks";
import { answer } from "../core/api/nodes.ts";
import { usePolling } from "../core/api/polling.ts";
import { contentOf } from "../core/api/store.ts";
import type { Slots } from "../core/schema.ts";
import { now } from "../core/time/clock.ts";
import { wish } from "./wish.ts";

/** Returns the starts of the slots for the current address. `undefined` until they are loaded. */
export const useSlots = (id: string, isWanted: boolean, days?: number): string[] | undefined => {
  const { door, fulfilment } = wish();
  const query = { fulfilment, days, ...(fulfilment === "delivery" && door?.point) };
  const name = `slots/${id}/${JSON.stringify(query)}`;
  const slots = contentOf<Slots>(name);
  const load = () =>
    slots.load(() => answer("GET /v1/restaurants/{id}/slots", { path: { id }, query }));
  useEffect(() => {
    if (isWanted) void load();
  }, [name, isWanted]);
  usePolling(isWanted, load);
  const starts = slots.value?.days.flatMap((one) => one.slots.map(({ from }) => from));
  return starts?.filter((from) => Date.parse(from) > now());
};
