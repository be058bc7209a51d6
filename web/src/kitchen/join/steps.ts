/** Steps that a restaurant has to take before it can sell. */

import type { Restaurant } from "../../core/schema.ts";

const hoursTask = ({ hours, pickup_hours, sample, sample_hours }: Restaurant) => {
  if (sample_hours) return "hours_invented";
  const ranges = [hours, pickup_hours ?? {}].flatMap((week) => Object.values(week).flat());
  if (ranges.length === 0) return "hours_missing";
  return sample ? "hours_imported" : undefined;
};

const menuTask = ({ sample, dish_count }: Restaurant) => {
  if (sample) return "menu_invented";
  return dish_count > 0 ? undefined : "menu_missing";
};

/** Lists the page of each step, with the text for its task. That is `undefined` when it is done. */
export const stepsOf = (place: Restaurant) =>
  [
    {
      page: "profile",
      icon: "home",
      task: place.phone && place.legal_name ? undefined : "profile_missing",
    },
    { page: "hours", icon: "clock", task: hoursTask(place) },
    { page: "menu", icon: "list", task: menuTask(place) },
  ] as const;

/** Returns whether approval, hours or menu are lacking. Gaps in the profile stop no sale. */
export const isUnfinished = (place: Restaurant): boolean =>
  !place.approved || (hoursTask(place) ?? menuTask(place)) !== undefined;
