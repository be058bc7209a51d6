/**
 * Applies the courier's steps to the assignments from the server. Steps wait on the phone while
 * there is no network, and the page continues as if the server had accepted them.
 */

import type {
  Assigned,
  Assignments,
  BatchEvent,
  CourierStatus,
  DeliveryState,
} from "../../core/schema.ts";
import { metresBetween, type Place } from "../../map/projection.ts";

/**
 * A step of one delivery. `fence` identifies the assignment, because a delivery can be assigned
 * several times.
 */
export type Step = Pick<BatchEvent, "order_id" | "fence" | "status">;

/** States of an assigned delivery, from the first to the last. */
const STATES: DeliveryState[] = [
  "assigned",
  "at_store",
  "picked_up",
  "at_door",
  "failed",
  "returning",
];
/** Steps after which the delivery is no longer assigned to the courier. */
const LAST: CourierStatus[] = ["delivered", "returned", "dropped"];
/** States in which the courier is at a stop. This stop has priority over others. */
const THERE = ["at_store", "at_door"];

export const isAtStop = ({ state }: Assigned): boolean => THERE.includes(state);

/**
 * Returns the assignments after these steps. Steps that the server knows already change nothing.
 */
export const moved = (work: Assignments, steps: Step[]): Assignments => ({
  ...work,
  deliveries: work.deliveries.flatMap((delivery) => {
    const own = steps.filter(
      ({ order_id, fence }) => order_id === delivery.order_id && fence === delivery.fence,
    );
    return own.some(({ status }) => LAST.includes(status)) ? [] : [own.reduce(further, delivery)];
  }),
});

const further = (delivery: Assigned, { status }: Step): Assigned => {
  if (status === "left_door" && delivery.state === "at_door")
    return { ...delivery, state: "picked_up" };
  const to = STATES.indexOf(status as DeliveryState);
  const state = STATES[to];
  if (!state || to <= STATES.indexOf(delivery.state)) return delivery;
  const isCarried = to >= STATES.indexOf("picked_up");
  const stops = delivery.stops.filter(({ kind }) => !(isCarried && kind === "pickup"));
  return { ...delivery, state, stops };
};

/**
 * Selects the next delivery: the one that the courier has chosen, or else the one at the current
 * stop, or else the first one in `planned`. Without a plan it is the one with the nearest stop.
 */
export const nextOf = (
  deliveries: Assigned[],
  here?: Place,
  chosen?: string,
  planned?: string[],
): Assigned | undefined => {
  const own = deliveries.find(({ order_id }) => order_id === chosen);
  const far = ({ stops: [stop] }: Assigned) => (here && stop ? metresBetween(here, stop.point) : 0);
  const rank = (one: Assigned) => planned?.indexOf(one.order_id) ?? far(one);
  const sorted = [...deliveries].sort((a, b) => rank(a) - rank(b));
  return own ?? sorted.find(isAtStop) ?? sorted[0];
};

/** Short number of an order for people: the last characters of its id. */
export const numberOf = (order_id: string): string => order_id.slice(-4).toUpperCase();
