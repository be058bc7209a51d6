/** Size of an order, and the load and range of a vehicle. */

import { answer } from "../../core/api/nodes.ts";
import { useContent } from "../../core/api/store.ts";
import { distance } from "../../core/format.ts";
import type { Vehicle, VehicleChoices } from "../../core/schema.ts";
import { v } from "../../core/texts/vehicles/index.ts";
import { Badge } from "../../ui/badge.tsx";

/** Portions from which an order needs more than one usual bag. */
const LARGE = 10;

export const OrderSize = ({ size }: { size?: number | null }) =>
  size ? (
    <Badge kind={size >= LARGE ? "warm" : undefined} icon="bag">
      {size >= LARGE ? v("large_order", { count: size }) : v("portions", { count: size })}
    </Badge>
  ) : null;

const read = () => answer("GET /v1/delivery/{id}/vehicles", { path: { id: "me" } });

/** Says which offers a courier gets with a vehicle. */
export const VehicleFacts = ({ vehicle }: { vehicle: Vehicle }) => {
  const all = useContent<VehicleChoices>("vehicles", read).value?.data;
  const limits = all?.find((one) => one.vehicle === vehicle)?.limits;
  if (!limits) return null;
  const { orders, portions, to_restaurant_m, to_door_m } = limits;
  return (
    <p class="soft" aria-live="polite">
      {v("load", { count: orders, portions: v("portions", { count: portions }) })}{" "}
      {v("range", { kitchen: distance(to_restaurant_m), door: distance(to_door_m) })} {v("portion")}
    </p>
  );
};
