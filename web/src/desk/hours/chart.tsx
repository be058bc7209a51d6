/** Chart of the coming hours. It is a table with bars, so that every figure can be read. */

import { count, day, list, time } from "../../core/format.ts";
import type { ComingHour } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-hours/index.ts";
import { missingIn } from "./gaps.ts";

const Bar = ({ kind, share }: { kind: string; share: number }) =>
  share > 0 ? <span class={kind} style={{ width: `${share * 100}%` }} /> : null;

export const Chart = ({ hours }: { hours: ComingHour[] }) => {
  const orders = Math.max(4, ...hours.map((it) => it.orders_expected));
  const couriers = Math.max(3, ...hours.flatMap((it) => [it.couriers_needed, it.couriers_there]));
  return (
    <table class="hours-chart" aria-label={t("hours")}>
      <thead>
        <tr>
          <th scope="col">{t("hour")}</th>
          <th scope="col">{t("orders")}</th>
          <th scope="col">{t("couriers")}</th>
        </tr>
      </thead>
      <tbody>
        {hours.map((hour, at) => {
          const { from, orders_expected: expected, orders_scheduled: scheduled } = hour;
          const { couriers_there: there, couriers_needed: needed } = hour;
          const missing = missingIn(hour);
          const isUnknown = hour.basis === "nothing" && expected === 0 && needed > 0;
          return (
            <tr key={from} class={missing > 0 ? "lacking" : undefined}>
              <th scope="row" class="number">
                {time(from)}{" "}
                {day(from) !== day(hours[at - 1]?.from ?? from) && <small>{day(from)}</small>}
              </th>
              <td title={list(hour.busiest.map(({ name }) => name))}>
                {isUnknown ? (
                  <small>{t("unknown")}</small>
                ) : (
                  <b class="number">{count(expected)}</b>
                )}{" "}
                {scheduled > 0 && <small>({t("scheduled", { count: scheduled })})</small>}
                <div class="hour-bars">
                  <Bar kind="is-booked" share={scheduled / orders} />
                  <Bar kind="is-usual" share={(expected - scheduled) / orders} />
                </div>
              </td>
              <td>
                <b class="number">
                  {count(there)} / {count(needed)}
                </b>{" "}
                {missing > 0 && <strong>{t("missing", { count: missing })}</strong>}
                <div class="hour-bars">
                  <Bar kind="is-there" share={there / couriers} />
                  <Bar kind="is-missing" share={missing / couriers} />
                </div>
              </td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
};
