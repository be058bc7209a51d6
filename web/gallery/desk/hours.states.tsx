import type { ComingHours } from "../../src/core/schema.ts";
import { HoursView } from "../../src/desk/hours/page.tsx";
import { comingHours } from "../../tests/stand-in/shifts.ts";
import type { States } from "../states.ts";
import { atWork } from "./at-work.tsx";

const page = (of: ComingHours) => () =>
  atWork("operator", { title: "Plans", open: 2 }, () => <HoursView of={of} first="12" />);
const empty = comingHours([]);
const unknown = {
  basis: "nothing",
  orders_expected: 0,
  orders_scheduled: 0,
  couriers_needed: 1,
} as const;

const states: States = {
  title: "Coming hours",
  alone: true,
  size: { width: 390, height: 844 },
  states: {
    evening: page(comingHours()),
    "first day": page({
      ...empty,
      deliveries_measured: 0,
      hours: empty.hours.map((hour) => ({ ...hour, ...unknown })),
    }),
  },
};
export default states;
