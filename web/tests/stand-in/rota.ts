/** Answers of the fake server about the coming hours, rotas, hours worked, documents and costs. */

import type * as Api from "../../src/core/schema.ts";
import { shiftsOf } from "../../src/core/time/rota.ts";
import { iso } from "../../src/core/time/shifts.ts";
import { money, restaurants } from "./desk/made.ts";
import { costsOf, dayAt, replayOf, rotaOf, shiftOf, workedShifts, ZONE } from "./desk/rota.ts";
import { orTable } from "./money.ts";
import { type Part, refuse } from "./server.ts";
import { comingHours, hourAt, shiftsPart, staff } from "./shifts.ts";

export const rotaPart = (): Part => {
  const people = staff();
  const person = (id: string) => people.find(({ courier_id }) => courier_id === id);
  // The first day stays as it is, whatever the time is.
  const announce = (rota: Api.CourierRota) => {
    const later_shifts = shiftsOf(rota, dayAt(0), 8, ZONE).filter(({ from }) => from > hourAt(24));
    Object.assign(person(rota.courier_id) ?? {}, { later_shifts });
    return [person(rota.courier_id)?.next_shift ?? [], later_shifts].flat();
  };
  const couriers = people.map(rotaOf);
  for (const rota of couriers) rota.shifts = announce(rota);
  const find = (id: string) =>
    couriers.find((it) => it.courier_id === (id === "me" ? "cou_1" : id)) ??
    rotaOf({ courier_id: id });
  const save = (changes: Api.CourierRotaRequest[]) => {
    if (changes.some((it) => it.rota.version !== find(it.courier_id).version)) {
      throw refuse(409, "version_changed");
    }
    for (const { courier_id, rota } of changes) {
      const saved = Object.assign(find(courier_id), rota, { version: (rota.version ?? 0) + 1 });
      saved.shifts = announce(saved);
    }
    return { index: 1 };
  };
  let shifts = workedShifts();
  const hours = ({ from = "", to = "" }) => {
    const worked_s = shifts.reduce((sum, it) => sum + it.worked_s, 0);
    const sums = { worked_s, employed_s: worked_s, cost: money(Math.round(worked_s * 0.46)) };
    return { from, to, couriers: [{ courier_id: "cou_2", name: "Marta Ruiz", shifts, ...sums }] };
  };
  let checks: Api.DocumentCheck[] = [{ kind: "insurance", valid_until: dayAt(12) }];
  return {
    ...shiftsPart(person),
    "GET /v1/admin/coming-hours": ({ query }) => {
      const all = comingHours(people);
      return { ...all, hours: all.hours.slice(0, Number(query.hours ?? 12)) };
    },
    "GET /v1/admin/rota": () => ({ couriers, more_couriers: 0 }),
    "PATCH /v1/admin/rota": ({ body }) => save(body.couriers),
    "GET /v1/delivery/{id}/rota": ({ path }) => find(path.id),
    "PUT /v1/delivery/{id}/rota": ({ path, body }) => save([{ courier_id: path.id, rota: body }]),
    "POST /v1/admin/replays": ({ body }) => replayOf(body),
    "GET /v1/admin/hours": ({ query }) => orTable(query, hours(query)),
    "GET /v1/delivery/{id}/hours": ({ query }) => hours(query),
    "PATCH /v1/admin/couriers/{id}/hours": ({ body: { replaces, times, reason } }) => {
      const old = shifts.find((it) => it.times.from === replaces);
      const correction = { at: iso(Date.now()), by: "acc_1", reason, recorded: old?.times };
      const gone = { from: replaces ?? "", until: replaces ?? "" };
      shifts = [...shifts.filter((it) => it !== old), shiftOf(times ?? gone, { correction })];
      return { index: 1 };
    },
    "GET /v1/admin/checks/{id}": () => ({ checks }),
    "PUT /v1/admin/checks/{id}": ({ body }) => {
      checks = body.checks;
      return { index: 1 };
    },
    "GET /v1/admin/restaurant-costs": ({ query }) =>
      orTable(query, {
        ...{ from: query.from ?? "", to: query.to ?? "" },
        restaurants: restaurants.slice(0, 5).map(({ restaurant_id, name }, place) => {
          const [each, minutes] = [50 - 9 * place, 19 + ((place * 3) % 8)];
          const hours = [13, 20].map((hour) => ({ hour, costs: costsOf(each, minutes) }));
          return { restaurant_id, name, total: costsOf(2 * each, minutes), hours };
        }),
      }),
  };
};
