/** Shifts that were worked, with their breaks and corrections, and the choice of their month. */

import type { ComponentChildren } from "preact";
import { date, list, span, times } from "../../core/format.ts";
import type { ShiftTimes, WorkedShift } from "../../core/schema.ts";
import { t } from "../../core/texts/rota/index.ts";
import { calendar, type Days, daysOf, plusDays, today } from "../../core/time/periods.ts";
import { workTime } from "../../core/time/rota.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import "./rota.css";

/** All days of the month in which a day lies. */
export const monthOf = (day: string): Days =>
  daysOf("last_month", plusDays(daysOf("month", day).from, 31));

export const MonthBar = ({ of, onChange }: { of: Days; onChange: (day: string) => void }) => (
  <div class="side month-bar">
    <Button icon="back" label={t("earlier")} onPress={() => onChange(plusDays(of.from, -1))} />
    <h2 class="grow" aria-live="polite">
      {times("long month", { month: "long", year: "numeric" }, "UTC").format(new Date(of.from))}
    </h2>
    <Button
      icon="next"
      label={t("later")}
      disabled={of.to >= today(0)}
      onPress={() => onChange(plusDays(of.to, 1))}
    />
  </div>
);

export const isRemoved = ({ times: { from, until }, is_running }: WorkedShift) =>
  !is_running && from === until;

const breaksOf = ({ breaks = [] }: ShiftTimes) =>
  breaks.length > 0
    ? t("breaks", {
        count: breaks.length,
        times: list(breaks.map((it) => span(it.from, it.until))),
      })
    : "";

/** Formats a shift's times. The day of its end is named if it could be misread. */
export const timesText = ({ from, until }: ShiftTimes) => {
  const isLong = Date.parse(until) - Date.parse(from) > 12 * 3_600_000;
  return span(from, until) + (isLong && date(from) !== date(until) ? ` (${date(until)})` : "");
};

const Correction = ({ of: { correction, times: now } }: { of: WorkedShift }) => {
  if (!correction) return null;
  const { at, recorded, reason } = correction;
  const before = recorded && [timesText(recorded), breaksOf(recorded)].filter(Boolean).join(", ");
  const isSame = JSON.stringify(recorded) === JSON.stringify(now);
  return (
    <p class="soft small">
      {before && !isSame
        ? t("corrected", { day: date(at), before })
        : t(before ? "confirmed" : "added", { day: date(at) })}{" "}
      {reason && t.parts("because", { reason: <bdi key="reason">{reason}</bdi> })}
    </p>
  );
};

export const ShiftRow = ({ of, children }: { of: WorkedShift; children?: ComponentChildren }) => (
  <li class="side wrap worked-shift">
    <div class="grow">
      <p class="number">
        <b>{calendar(of.date, "weekday")}</b> {isRemoved(of) ? t("removed") : timesText(of.times)}{" "}
        {of.is_running && <Badge kind="good">{t("running")}</Badge>}{" "}
        {of.needs_check && (
          <Badge kind="warm" icon="alert">
            {t("to_check")}
          </Badge>
        )}
      </p>
      <p class="soft small number">{breaksOf(of.times)}</p>
      <Correction of={of} />
    </div>
    <b class="number">{workTime(of.worked_s)}</b>
    {children}
  </li>
);
