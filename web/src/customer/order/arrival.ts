/** Expected arrival of the food, as a window of time. */

import type { OrderStatus, RestaurantSummary } from "../../core/schema.ts";
import { t } from "../../core/texts/customer/index.ts";

/** Length of the window if the server names none, as an older node does. */
const WINDOW_MIN = 10;
const STEP_MIN = 5;
/** Longest wait that is also shown in minutes. For later ones the time of day is clearer. */
const SOON_MIN = 90;

type Minutes = Pick<RestaurantSummary, "minutes" | "minutes_from" | "minutes_to">;

/** Formats the delivery time of a restaurant: "25–35 min" */
export const minutesRange = ({ minutes, minutes_from, minutes_to }: Minutes): string => {
  const from = minutes_from ?? Math.ceil((minutes ?? 0) / STEP_MIN) * STEP_MIN;
  return t("minutes", { from, to: minutes_to ?? from + WINDOW_MIN });
};

/** Minutes until the likely arrival. `undefined` if it is unknown, over, or far ahead. */
export const minutesLeft = (arrival: OrderStatus["arrival"], now: number): number | undefined => {
  const left = Math.ceil((Date.parse(arrival?.likely ?? "") - now) / 60_000);
  return left > 0 && left <= SOON_MIN ? left : undefined;
};

/** Returns whether no courier can bring a delivery, so that no time can be named. */
export const lacksCourier = (of: Pick<RestaurantSummary, "courier_shortage">): boolean =>
  (of.courier_shortage?.why ?? "busy") !== "busy";
