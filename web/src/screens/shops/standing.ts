/** Reads and saves a shop's standing deliveries, and says what a change has done. */

import { answer, call } from "../../core/api/nodes.ts";
import { times } from "../../core/format.ts";
import type { BookedChange, DayOfWeek, StandingDelivery, StandingRule } from "../../core/schema.ts";
import { t } from "../../core/texts/regulars/index.ts";

export const DAYS: DayOfWeek[] = [
  "monday",
  "tuesday",
  "wednesday",
  "thursday",
  "friday",
  "saturday",
  "sunday",
];

/** Names a day of the week. 1 January 2024 was a Monday. */
export const dayName = (day: DayOfWeek) =>
  times("short weekday", { weekday: "short" }, "UTC").format(
    Date.UTC(2024, 0, DAYS.indexOf(day) + 1),
  );

export const dateName = (date: string) =>
  times("short date", { weekday: "short", day: "numeric", month: "short" }, "UTC").format(
    new Date(date),
  );

export const readRules = (id: string) => () =>
  answer("GET /v1/restaurant/{id}/standing-deliveries", { path: { id } });

export const putRule = (id: string, old: StandingDelivery, body: StandingRule, booked = "update") =>
  call("PUT /v1/restaurant/{id}/standing-deliveries/{standing_id}", {
    path: { id, standing_id: old.standing_id },
    query: { booked },
    headers: { "If-Match": `"${old.version}"` },
    body,
  });

export const nameOf = ({ rule }: StandingDelivery) =>
  rule.recipient ?? rule.reference ?? rule.address.lines;

/** Says what has happened to the booked deliveries of a rule. */
export const effectsOf = (name: string, booked: BookedChange[] = []) =>
  booked.map(({ outcome, date, why }) =>
    [`${name}:`, t(`booked_${outcome}`, { day: dateName(date) }), why && `(${why})`]
      .filter(Boolean)
      .join(" "),
  );
