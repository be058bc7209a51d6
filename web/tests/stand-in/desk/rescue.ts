/** Made-up couriers for a stuck delivery. */

import type { CourierFit, DeliveryCouriers, DeliveryState } from "../../../src/core/schema.ts";
import { couriers } from "./made.ts";

export const couriersFor = (state: DeliveryState): DeliveryCouriers => {
  const isOut = ["picked_up", "at_door", "failed", "returning"].includes(state);
  const fits: CourierFit[] = [isOut ? "has_food" : "free", "busy", "too_large", "off_shift"];
  const data = couriers
    .slice(0, fits.length)
    .map(({ courier_id, account_id, name, vehicle }, at) => ({
      courier_id,
      account_id,
      name,
      vehicle,
      fit: fits[at] ?? "free",
      passed: at === 1,
      distance_m: 200 + 700 * at,
      age_ms: fits[at] === "has_food" ? 240_000 : 3_000,
    }));
  const food_at = couriers.find(({ position }) => position)?.position;
  return { state, food_at, callout: { amount: 200, currency: "EUR" }, data };
};
