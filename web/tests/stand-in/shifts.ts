/** Answers of the fake server about shifts and the coming hours. */

import type { ComingHours, Courier, CourierShifts } from "../../src/core/schema.ts";
import { localOf } from "../../src/core/time/local.ts";
import { HOUR_MS, iso } from "../../src/core/time/shifts.ts";
import { ZONE } from "./desk/rota.ts";
import type { Part } from "./server.ts";

/** Start of the hour that lies this many after the current one. */
export const hourAt = (hours: number) => iso((Math.floor(Date.now() / HOUR_MS) + hours) * HOUR_MS);

/** Routes that change the times of the courier whom `find` returns. */
export const shiftsPart = (find: (id: string) => object | undefined): Part => {
  const set = (id: string, times: Partial<Courier>) => {
    Object.assign(find(id) ?? {}, times);
    return { index: 1 };
  };
  return {
    "PUT /v1/delivery/{id}/shift/end": ({ path, body }) =>
      set(path.id, { shift_until: body.until }),
    "DELETE /v1/delivery/{id}/shift/end": ({ path }) => set(path.id, { shift_until: undefined }),
    "PATCH /v1/delivery/{id}/shifts": ({ path, body }) => {
      const old: Partial<Courier> = find(path.id) ?? {};
      const kept = [old.next_shift ?? [], old.later_shifts ?? []]
        .flat()
        .filter(({ from }) => from !== body.replaces);
      const [next_shift, ...later_shifts] = [kept, body.shift ?? []].flat();
      return set(path.id, { next_shift, later_shifts });
    },
  };
};

export const staff = (): CourierShifts[] =>
  (
    [
      { name: "Rui Costa", state: "absent", next_shift: { from: hourAt(-1), until: hourAt(4) } },
      { name: "Иван Петров", state: "silent" },
      { name: "Marta Ruiz", state: "working", shift_until: hourAt(5) },
      { name: "Ana Prieto", state: "coming", next_shift: { from: hourAt(1), until: hourAt(7) } },
      { name: "Tiago Sousa", state: "off" },
    ] as const
  ).map((it, at) => ({
    courier_id: `cou_${at}`,
    account_id: `acc_${at}`,
    vehicle: "bicycle",
    ...it,
  }));

/** Orders in the hours from 13:00, after the first day. */
const USUAL = [2, 1, 0, 0, 0, 0, 2, 4, 5, 2];

/** An evening on which one courier is missing in the third and the fourth hour. */
export const comingHours = (couriers = staff()): ComingHours => ({
  hours: Array.from({ length: 192 }, (_, at) => {
    const from = hourAt(at);
    const usual = USUAL[Number.parseInt(localOf(from, ZONE)[1], 10) - 13];
    const orders = (at < 24 ? [2, 4, 6, 5, 3, 2, 1][at] : usual) ?? 0;
    const isThere = ({ state, shift_until, next_shift: next, later_shifts }: CourierShifts) =>
      later_shifts?.some((it) => it.from <= from && from < it.until) ||
      from < (shift_until ?? "") ||
      (state !== "absent" && next && next.from <= from && from < next.until);
    return {
      from,
      orders_expected: orders,
      orders_scheduled: at === 2 ? 2 : 0,
      basis: "weeks",
      couriers_needed: Math.ceil(orders / 2),
      couriers_there: couriers.filter(isThere).length,
      busiest: [],
    };
  }),
  delivery_minutes: 22,
  deliveries_measured: 140,
  couriers,
  more_couriers: 0,
});
