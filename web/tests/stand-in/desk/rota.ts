/** Made-up rotas, replays, hours worked and costs. */

import type * as Api from "../../../src/core/schema.ts";
import { localOf, momentOf } from "../../../src/core/time/local.ts";
import { plusDays } from "../../../src/core/time/periods.ts";
import { secondsIn } from "../../../src/core/time/rota.ts";
import { iso } from "../../../src/core/time/shifts.ts";
import { DAYS } from "../../../src/core/time/week.ts";
import { money } from "./made.ts";

export const ZONE = "Europe/Madrid";
export const dayAt = (days: number) => plusDays(localOf(iso(Date.now()), ZONE)[0], days);
const at = (days: number, time: string) => momentOf(dayAt(days), time, ZONE);
const on = (days: readonly string[], ...ranges: string[]): Api.Hours =>
  Object.fromEntries(days.map((day) => [day, ranges]));

const WEEKS: Record<string, Api.Hours> = {
  cou_1: on(DAYS.slice(4), "20:00-23:00"),
  cou_2: on(DAYS, "19:00-23:00"),
  cou_3: on(DAYS.slice(0, 6), "13:00-15:00", "19:00-22:00"),
};

export const rotaOf = ({ courier_id, name }: { courier_id: string; name?: string | null }) => {
  const is_employed = ["cou_2", "cou_3"].includes(courier_id);
  const rota: Api.CourierRota = {
    ...{ courier_id, name, is_employed, account_id: "acc_1", vehicle: "bicycle" },
    hourly_costs: is_employed ? [{ since: at(-40, "00:00"), cost: money(1_650) }] : [],
    week: WEEKS[courier_id] ?? {},
    days_off: courier_id === "cou_2" ? [{ from: dayAt(20), to: dayAt(27) }] : [],
    ...{ version: 1, shifts: [], calendar_path: "/v1/calendars/cou_1_9f86d081884c7d65.ics" },
  };
  return rota;
};

/** A week in which fewer hours cost less, and make more orders late. */
export const replayOf = ({
  rota = [],
  suggest_for_percent,
}: Api.Routes["POST /v1/admin/replays"]["body"]): Api.Replay => {
  const short = rota.map((it) => ({ ...it, week: on(DAYS, "20:00-22:00") }));
  const suggested = suggest_for_percent ? short : undefined;
  const tried = (suggested ?? rota).reduce((sum, it) => sum + secondsIn(it.week) / 3_600, 0);
  const range = (mean: number, by: number) => ({ mean, low: mean - by, high: mean + by });
  const figures = (hours: number, days: number, by = 1): Api.ReplayFigures => ({
    late: range(Math.round((days * 400) / (hours + 10)), by),
    undelivered: range(0, 0),
    to_door_minutes: range(40 - hours / 10, by / 2),
    courier_hours: (hours * days) / 7,
    cost: money(Math.round((hours * days * 1_650) / 7)),
  });
  const compare = (days: number) => ({
    ...{ orders: 45 * days, real: figures(70, days, 0) },
    ...{ unchanged: figures(70, days), tried: figures(tried, days) },
    late_by_new_promises: range(days, 1),
  });
  const hoursOf = (back: number) =>
    [4, 9, 16, 11, 5].map((orders, hour) => {
      const real = { couriers: Math.ceil(orders / 4), late: Math.floor(orders / 8) };
      const tried = { couriers: Math.ceil(orders / 6), late: orders / 5 };
      return { from: at(back, `${18 + hour}:00`), orders, real, unchanged: real, tried };
    });
  const days = [-6, -5, -4, -3, -2, -1].map((back) => ({
    ...{ date: dayAt(back), figures: compare(1), hours: hoursOf(back) },
  }));
  const quality = { days_left_out: [dayAt(-7)], runs: 5, matches_reality: !suggested };
  return { total: compare(6), days, suggested, ...quality };
};

export const shiftOf = (
  times: Api.ShiftTimes,
  more: Partial<Api.WorkedShift> = {},
): Api.WorkedShift => {
  const length = (it: Api.ShiftBreak) => (Date.parse(it.until) - Date.parse(it.from)) / 1_000;
  const worked_s = (times.breaks ?? []).reduce((rest, it) => rest - length(it), length(times));
  const state = { is_running: false, needs_check: false, ...more };
  return { date: localOf(times.from, ZONE)[0], times, worked_s, employed_s: worked_s, ...state };
};

export const FORGOTTEN_FROM = iso(Date.parse(at(-2, "19:00")) + 12_345);
export const workedShifts = (): Api.WorkedShift[] => {
  const breaks = [{ from: at(-4, "21:00"), until: at(-4, "21:20") }];
  const recorded = { from: at(-4, "19:00"), until: at(-3, "09:00") };
  const correction = { at: at(-3, "10:00"), by: "acc_1", reason: "<b>Flat</b> battery", recorded };
  return [
    shiftOf({ from: recorded.from, until: at(-3, "00:30"), breaks }, { correction }),
    shiftOf(
      { from: FORGOTTEN_FROM, until: at(-1, "11:00") },
      { needs_check: true, last_delivery_at: at(-1, "00:41") },
    ),
    shiftOf({ from: at(0, "00:00"), until: iso(Date.now()) }, { is_running: true }),
  ];
};

export const costsOf = (deliveries: number, minutes: number): Api.DeliveryCosts => ({
  deliveries,
  courier_minutes: deliveries * minutes,
  riding_minutes: deliveries * 14,
  waiting_minutes: deliveries * (minutes - 18),
  margin: money(deliveries * (24 - minutes) * 60),
  margin_per_courier_hour: money(Math.round(((24 - minutes) * 3_600) / minutes)),
});
