/**
 * Data of the restaurant: whether it accepts orders and until when, and whether it is busy or
 * paused.
 */

import { answer, call } from "../../core/api/nodes.ts";
import type { Availability, Restaurant } from "../../core/schema.ts";
import { followed } from "./followed.ts";
import { here } from "./tablet.ts";

export const house = followed<Restaurant>(
  () => `restaurant/${here().id}`,
  () => answer("GET /v1/restaurants/{id}", { path: here() }),
);

/**
 * Loads the restaurant again when its data has expired, for example at the end of the opening
 * hours. Called every minute.
 */
export const followHours = (now: number) => {
  const { value } = house.content();
  if (!value) return;
  const { delivery, pickup, paused_until, busy_until } = value;
  const ends = [delivery.until, delivery.next_open, pickup.until, paused_until, busy_until];
  if (ends.some((end) => end != null && Date.parse(end) <= now)) void house.refresh();
};

/**
 * Changes whether the restaurant is busy or paused. If delivery or pickup is switched off, it stays
 * off.
 */
export const sayHowItIs = async (
  said: Pick<Availability, "mode" | "until" | "extra_minutes">,
): Promise<void> => {
  const { value } = house.content();
  const [delivery, pickup] = [value?.delivery.reason !== "off", value?.pickup.reason !== "off"];
  const body = { ...said, delivery, pickup };
  await call("PUT /v1/restaurant/{id}/availability", { path: here(), body });
  await house.refresh();
};

/** Returns whether a ban or a quality measure hides the restaurant, although it is approved. */
export const isBlocked = (): boolean => {
  const { value } = house.content();
  return value?.approved === true && value.delivery.reason === "not_approved";
};
