/** Plans of the fake city's couriers, and reasons for the courier of an order. */

import type {
  CourierPlan,
  CourierReasons,
  Order,
  PlanStop,
  Plans,
} from "../../../src/core/schema.ts";
import { LIMITS } from "../vehicles.ts";
import { couriers, idOf, minutesAgo, orders, restaurants } from "./made.ts";

const stopOf = (order: Order, kind: PlanStop["kind"], at: number): PlanStop[] => {
  const { order_id, number, restaurant_id, delivery_id, delivery_state: state, address } = order;
  const kitchen = restaurants.find((one) => one.restaurant_id === restaurant_id);
  const point = kind === "pickup" ? kitchen?.position : address?.point;
  if (!(point && delivery_id) || (kind === "pickup" && state === "picked_up")) return [];
  const open = state === "offering" ? "offered" : "planned";
  const commitment = order.courier_id ? "accepted" : open;
  const about = { order_id, number, restaurant_id, delivery_id };
  return [{ ...about, kind, point, at: minutesAgo(-at), commitment }];
};

export const plans = (): Plans => {
  const carried = orders.filter(({ delivery_state: state }) =>
    ["assigned", "picked_up"].includes(state ?? ""),
  );
  const open = [orders[36], orders.find((one) => one.delivery_state === "unassigned")];
  const data = carried.slice(0, 4).flatMap((order, at): CourierPlan[] => {
    const courier = couriers.find(({ courier_id }) => courier_id === order.courier_id);
    if (!courier) return [];
    const own = [order, open[at] ?? []].flat();
    const stops = [
      ...own.flatMap((one, place) => stopOf(one, "pickup", 3 + 5 * place)),
      ...own.flatMap((one, place) => stopOf(one, "drop", 15 + 7 * place)),
    ];
    const { courier_id, vehicle, position } = courier;
    return [{ courier_id, vehicle, position, stops }];
  });
  const idle = restaurants.slice(5, 6).map(
    ({ restaurant_id, name: label, position: point }): CourierPlan => ({
      courier_id: idOf("cou", 63),
      vehicle: "bicycle",
      position: couriers[63]?.position,
      stops: [],
      wait_at: { restaurant_id, label, point, until: minutesAgo(-10) },
    }),
  );
  const unplanned = [idOf("dlv", 40)];
  const planned_at = minutesAgo(0.05);
  return { available: true, planned_at, unplanned, data: [...data, ...idle], has_more: false };
};

export const reasonsOf = (order: Order): CourierReasons => {
  const { delivery_id, delivery_state, courier_id } = order;
  const about = { delivery_id: delivery_id ?? "", state: delivery_state ?? "waiting", courier_id };
  if (!courier_id) {
    return { ...about, source: "none", note: "no courier has been asked", candidates: [] };
  }
  const other = (at: number) => ({ courier_id: idOf("cou", 70 + at), door_at: minutesAgo(-at) });
  const candidates: CourierReasons["candidates"] = [
    { courier_id, door_at: minutesAgo(-9), verdict: "chosen" },
    { ...other(7), verdict: "declined" },
    { ...other(8), verdict: "dearer", dearer_by_s: 95 },
    { ...other(11), verdict: "no_place" },
    { ...other(12), verdict: "unfit" },
  ];
  const walker = { courier_id: idOf("cou", 83), vehicle: "foot", limits: LIMITS.foot } as const;
  const unfit: CourierReasons["unfit"] = [{ ...walker, reason: "too_large" }];
  return { ...about, source: "offer", at: minutesAgo(12), candidates, size: 12, unfit };
};
