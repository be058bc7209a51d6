/** Load and range of the vehicles of the fake city. */

import type { VehicleChoices } from "../../src/core/schema.ts";

export const LIMITS = {
  foot: { orders: 2, portions: 10, to_restaurant_m: 4_000, to_door_m: 4_000 },
  bicycle: { orders: 2, portions: 16, to_restaurant_m: 12_000, to_door_m: 10_000 },
  scooter: { orders: 2, portions: 24, to_restaurant_m: 20_000, to_door_m: 20_000 },
  car: { orders: 2, portions: 80, to_restaurant_m: 50_000, to_door_m: 50_000 },
};

export const vehicleChoices = (): VehicleChoices => ({
  data: (["foot", "bicycle", "scooter", "car"] as const).map((vehicle) => ({
    vehicle,
    limits: LIMITS[vehicle],
  })),
});
