/** Couriers there and needed: as sentences about the gaps, and as a grid of days and hours. */

import { count, day, time, times, timeZone } from "../../core/format.ts";
import type { ComingHour } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-hours/index.ts";
import { localOf } from "../../core/time/local.ts";
import { HOUR_MS } from "../../core/time/shifts.ts";
import { period } from "../../screens/shift-times.tsx";
import { Icon } from "../../ui/icon.tsx";
import { DAYS_AHEAD } from "./draft.ts";
import { type Gap, gapsOf, missingIn } from "./gaps.ts";

const gapText = (gap: Gap) => {
  const { from, until, missing } = gap;
  const isLong = Date.parse(until) - Date.parse(from) > 12 * HOUR_MS;
  const when = isLong
    ? [from, until].map((at) => `${day(at)}, ${time(at)}`).join(" – ")
    : period(gap);
  return t("gap", { when, count: missing });
};

/** Names the first `most` gaps, and counts the others. */
export const Gaps = ({ hours, most = hours.length }: { hours: ComingHour[]; most?: number }) => {
  const gaps = gapsOf(hours);
  return (
    <>
      {gaps.slice(0, most).map((gap) => (
        <p key={gap.from} class="side staffing lacking">
          <Icon name="alert" />
          <b>{gapText(gap)}</b>
        </p>
      ))}
      {gaps.length > most && <p class="soft">{t("more_gaps", { count: gaps.length - most })}</p>}
      {gaps.length === 0 && hours.some((hour) => hour.couriers_needed > 0) && (
        <p class="side staffing">
          <Icon name="check" />
          <b>{t("no_gap")}</b>
        </p>
      )}
    </>
  );
};

/** Keeps the hours of today and of the seven days after it. */
export const weekOf = (hours: ComingHour[]): ComingHour[] => {
  const dates = hours.map(({ from }) => localOf(from, timeZone())[0]);
  const beyond = [...new Set(dates)][DAYS_AHEAD];
  return beyond ? hours.slice(0, dates.indexOf(beyond)) : hours;
};

const isUsed = (hour: ComingHour) => hour.couriers_needed + hour.couriers_there > 0;

const Cell = ({ of }: { of?: ComingHour }) => {
  if (!(of && isUsed(of))) return <td />;
  const missing = missingIn(of);
  const kind = of.couriers_there > of.couriers_needed ? "spare" : "covered";
  return (
    <td class={missing > 0 ? "lacking" : kind}>
      {count(of.couriers_there)}/{count(of.couriers_needed)}
      {missing > 0 && <span class="heard"> {t("missing", { count: missing })}</span>}
    </td>
  );
};

export const Grid = ({ hours }: { hours: ComingHour[] }) => {
  const days = new Map<string, Map<string, ComingHour>>();
  const rows = new Map<string, string>();
  for (const hour of hours) {
    const [date, clock] = localOf(hour.from, timeZone());
    const cells = days.get(date) ?? new Map<string, ComingHour>();
    // An hour comes twice when the clocks go back. The grid shows the worse one.
    if (missingIn(hour) >= missingIn(cells.get(clock) ?? hour)) cells.set(clock, hour);
    days.set(date, cells);
    if (isUsed(hour)) rows.set(clock, time(hour.from));
  }
  const name = (date: string, options: Intl.DateTimeFormatOptions) =>
    times(`grid ${Object.keys(options)}`, options, "UTC").format(new Date(date));
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the arrow keys scroll it
    <section class="card week-grid" aria-label={t("couriers")} tabIndex={0}>
      <table class="number">
        <caption class="strong">{t("couriers")}</caption>
        <thead>
          <tr>
            <th scope="col">{t("hour")}</th>
            {[...days.keys()].map((date) => (
              <th key={date} scope="col">
                {name(date, { weekday: "short" })} <br /> {name(date, { day: "numeric" })}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {[...rows]
            .sort(([one], [other]) => one.localeCompare(other))
            .map(([clock, text]) => (
              <tr key={clock}>
                <th scope="row">{text}</th>
                {[...days].map(([date, cells]) => (
                  <Cell key={date} of={cells.get(clock)} />
                ))}
              </tr>
            ))}
        </tbody>
      </table>
    </section>
  );
};
