import type { DeliveryState } from "../../src/core/schema.ts";
import { Delivery } from "../../src/courier/delivery/delivery.tsx";
import { NobodySheet } from "../../src/courier/delivery/nobody-sheet.tsx";
import { GiveBack, ProblemSheet } from "../../src/courier/delivery/problem-sheet.tsx";
import type { Says, Task } from "../../src/courier/delivery/task.ts";
import { legsOf, progressOn } from "../../src/courier/route/guidance.ts";
import { itineraryOf } from "../../src/courier/route/itinerary.ts";
import { NOTHING } from "../../src/courier/work/memory.ts";
import {
  assignedOf,
  ORDER_IDS,
  orderOf,
  SISTER_ID,
  START,
} from "../../tests/stand-in/deliveries.ts";
import { directionsOf, planOf } from "../../tests/stand-in/routes.ts";
import { placeAt } from "../../tests/stand-in/streets.ts";
import type { States } from "../states.ts";

const nothing = async () => undefined;
const says: Says = {
  step: nothing,
  number: nothing,
  picture: nothing,
  attempt: nothing,
  leaveToSupport: () => {},
};
const [ramen = "", bodega = "", foreign = ""] = ORDER_IDS;

type Look = {
  more?: Partial<Task>;
  cooking?: boolean;
  others?: string[];
  source?: "roads" | "estimate";
};

const page = (
  order_id: string,
  state: DeliveryState,
  { more, cooking, others = [], source }: Look = {},
) => {
  const delivery = assignedOf(order_id, state);
  const order = orderOf(order_id, cooking ? "preparing" : "ready");
  const [kitchen] = assignedOf(order_id).stops;
  const memory = { ...NOTHING, kitchen };
  const all = [delivery, ...others.map((id) => assignedOf(id))];
  const { visits } = itineraryOf({ deliveries: all, plan: planOf(all), kitchenOf: () => kitchen });
  const points = [START, ...visits.map(({ point }) => point)];
  const legs = legsOf(directionsOf(points, source), points);
  const progress = legs[0]?.turns.length ? progressOn(legs[0], more?.here ?? START) : undefined;
  const guide = { visits, line: legs.flatMap(({ line }) => line), progress };
  const task: Task = { delivery, order, memory, here: START, guide, ...more };
  return <Delivery task={task} says={says} all={all} onChoose={() => {}} />;
};
/** Position near the door, where the courier can complete the delivery. */
const there = (order_id: string): Partial<Task> => ({
  here: assignedOf(order_id, "at_door").stops[0]?.point,
});

/** Shows a dialog over its page. */
const sheet = (Sheet: typeof NobodySheet, minutes: number, attempts: number[]) => {
  const delivery = assignedOf(ramen, "at_door");
  const [kitchen] = assignedOf(ramen).stops;
  const at_door = Date.now() - minutes * 60_000;
  const task: Task = {
    delivery,
    order: orderOf(ramen),
    memory: { ...NOTHING, kitchen, at_door, attempts },
  };
  return (
    <>
      {page(ramen, "at_door", { more: there(ramen) })}
      <Sheet task={task} says={says} onClose={() => {}} />
    </>
  );
};

const states: States = {
  title: "Courier",
  alone: true,
  touch: "large",
  states: {
    "to the kitchen": () => page(ramen, "assigned", { cooking: true }),
    "route with two orders": () => page(ramen, "assigned", { others: [SISTER_ID] }),
    "route with four orders": () =>
      page(ramen, "assigned", { others: [SISTER_ID, bodega, foreign] }),
    "route left": () => page(ramen, "picked_up", { more: { here: placeAt(-300, 0) } }),
    "route without a map of roads": () => page(ramen, "picked_up", { source: "estimate" }),
    "to another courier": () => {
      const delivery = assignedOf(ramen);
      const giver = { from_courier: true, label: "Marta", phone: "+34600111222" };
      const stops = delivery.stops.map((stop, at) => (at ? stop : { ...stop, ...giver }));
      return page(ramen, "assigned", { more: { delivery: { ...delivery, stops } } });
    },
    "at the kitchen": () => page(ramen, "at_store"),
    "to the door": () => page(ramen, "picked_up"),
    "to the door, cash": () => page(bodega, "picked_up"),
    "to the door, other script and markup": () => page(foreign, "picked_up"),
    "at the door": () => page(ramen, "at_door", { more: there(ramen) }),
    "at the door, age and cash": () => page(bodega, "at_door", { more: there(bodega) }),
    "at the door, photo": () => page(foreign, "at_door", { more: there(foreign) }),
    "at the door, signature": () => {
      const order = { ...orderOf(bodega), payment_state: "authorized" as const };
      const delivery = { ...assignedOf(bodega, "at_door"), proof: ["signature" as const] };
      return page(bodega, "at_door", { more: { ...there(bodega), order, delivery } });
    },
    "at the door, with support": () =>
      page(ramen, "at_door", {
        more: { memory: { ...NOTHING, tries_left: 0, is_with_support: true } },
      }),
    "nobody answers the door": () => sheet(NobodySheet, 3, [Date.now() - 60_000]),
    "nobody answered the door": () =>
      sheet(NobodySheet, 9, [Date.now() - 300_000, Date.now() - 60_000]),
    problem: () => sheet((sheetOf) => <ProblemSheet {...sheetOf} first="accident" />, 1, []),
    "give back": () => (
      <>
        {page(ramen, "assigned")}
        <GiveBack onClose={() => {}} onGiveBack={nothing} />
      </>
    ),
    "back to the kitchen": () => page(ramen, "failed"),
    "back at the kitchen": () => page(ramen, "returning"),
  },
};
export default states;
