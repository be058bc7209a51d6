/** Setting for the hour at which the day of reports begins. */

import { answer, call } from "../../core/api/nodes.ts";
import { dayBeginsHour, time } from "../../core/format.ts";
import type { DayStart } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-city/index.ts";
import { Select } from "../../ui/forms/select.tsx";
import { Terms } from "./terms.tsx";

const HOURS = Array.from({ length: 13 }, (_, hour) => hour);
const clock = (hour: number) => time(hour * 3_600_000, "UTC");

const read = async () => {
  const section = await call("GET /v1/admin/day-start");
  dayBeginsHour.value = section.now.begins_hour;
  return section;
};

export const DayStartPage = () => (
  <Terms<DayStart>
    about={t("day_start_about")}
    read={read}
    put={async (asked) => (await answer("PUT /v1/admin/day-start", asked)).value}
  >
    {(draft, isFixed) => (
      <div class="card fields">
        {isFixed ? (
          clock(draft.value.value.begins_hour)
        ) : (
          <Select
            label={t("day_start")}
            value={String(draft.value.value.begins_hour)}
            options={HOURS.map((hour) => ({ value: String(hour), text: clock(hour) }))}
            onChange={(hour) => draft.set({ begins_hour: Number(hour) })}
          />
        )}
      </div>
    )}
  </Terms>
);
