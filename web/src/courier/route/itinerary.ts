/** Stops that the courier still has to make, in the order of the server's plan. */

import type { Assigned, PlanStop, Stop } from "../../core/schema.ts";
import type { Place } from "../../map/projection.ts";
import { nextOf } from "../work/steps.ts";

/** Stop of one delivery. `back` is the restaurant to which food is returned. */
export type Visit = {
  /** Name that identifies the stop in plans and routes. */
  key: string;
  kind: "pickup" | "drop" | "back";
  order_id: string;
  number: string;
  point: Place;
  label?: string | null;
  /** Estimated time. `undefined` if the courier does not follow the plan. */
  at?: string;
};

export type Itinerary = {
  /** Delivery whose page is shown. `undefined` if the courier has none. */
  next?: Assigned;
  visits: Visit[];
};

export type Situation = {
  deliveries: Assigned[];
  /** Last plan from the server. It may lack new deliveries, and have stops that are done. */
  plan: PlanStop[];
  here?: Place;
  /** Key of the stop that the courier wants to make first. */
  chosen?: string;
  /** Returns the restaurant of an order whose food was picked up. */
  kitchenOf: (order_id: string) => Stop | undefined;
};

export const keyOf = ({ order_id, point }: { order_id: string; point: Place }): string =>
  `${order_id} ${point.lat},${point.lng}`;

const GOING_BACK = ["failed", "returning"];

const visitsOf = (delivery: Assigned, kitchen: Stop | undefined): Visit[] => {
  const { order_id, number, state } = delivery;
  const isBack = GOING_BACK.includes(state);
  const stops = isBack ? [kitchen ?? []].flat() : delivery.stops;
  return stops.map(({ kind, point, label }) => ({
    key: keyOf({ order_id, point }),
    kind: isBack ? "back" : kind,
    order_id,
    number,
    point,
    label,
  }));
};

/** Orders the stops. The first one belongs to the delivery that {@link nextOf} selects. */
export const itineraryOf = ({
  deliveries,
  plan,
  here,
  chosen,
  kitchenOf,
}: Situation): Itinerary => {
  const keys = plan.map(keyOf);
  const rank = ({ key }: Visit) => (keys.includes(key) ? keys.indexOf(key) : keys.length);
  const planned = deliveries
    .flatMap((delivery) => visitsOf(delivery, kitchenOf(delivery.order_id)))
    .sort((a, b) => rank(a) - rank(b));
  const isComplete = planned.every(({ key }) => keys.includes(key));
  const order = isComplete ? planned.map(({ order_id }) => order_id) : undefined;
  const wished = planned.find(({ key }) => key === chosen)?.order_id;
  const next = nextOf(deliveries, here, wished, order);
  const first = planned.find(({ order_id }) => order_id === next?.order_id);
  if (isComplete && first === planned[0]) {
    return { next, visits: planned.map((visit) => ({ ...visit, at: plan[rank(visit)]?.at })) };
  }
  return { next, visits: first ? [first, ...planned.filter((one) => one !== first)] : planned };
};
