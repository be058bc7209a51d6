/** Opening hours of the next two weeks, including all exceptions, as customers see them. */

import { day } from "../../core/format.ts";
import type { Day } from "../../core/schema.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { rangesText } from "../../screens/opening-hours.ts";

export const NextDays = ({ days }: { days: Day[] }) => (
  <section class="card stack">
    <h2>{m("next_days")}</h2>
    <dl class="next-days">
      {days.map(({ date, ranges, reason }) => (
        <div key={date}>
          <dt>{day(`${date}T12:00:00Z`)}</dt>
          <dd class={ranges.length > 0 ? "number" : "soft"}>
            {rangesText(ranges) || m("closed_all_day")}
            {reason && <bdi class="soft"> {reason}</bdi>}
          </dd>
        </div>
      ))}
    </dl>
  </section>
);
