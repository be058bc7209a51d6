/** The hours that the courier has worked in a month. */

import { useSignal } from "@preact/signals";
import { answer } from "../../core/api/nodes.ts";
import type { HoursWorked } from "../../core/schema.ts";
import { t } from "../../core/texts/rota/index.ts";
import { today } from "../../core/time/periods.ts";
import { workTime } from "../../core/time/rota.ts";
import { MonthBar, monthOf, ShiftRow } from "../../screens/rota/worked.tsx";
import { Shown } from "../../screens/shown.tsx";
import { Empty } from "../../ui/empty.tsx";

export const OwnHours = () => {
  const day = useSignal(today(0));
  const query = monthOf(day.value);
  const read = () => answer("GET /v1/delivery/{id}/hours", { path: { id: "me" }, query });
  return (
    <div class="stack">
      <MonthBar
        of={query}
        onChange={(next) => {
          day.value = next;
        }}
      />
      <Shown<HoursWorked> key={query.from} name={`worked/${query.from}`} read={read}>
        {({ couriers: [own] }) =>
          own ? (
            <section class="card stack">
              <h3 class="number">{t("in_all", { time: workTime(own.worked_s) })}</h3>
              <ul>
                {own.shifts.toReversed().map((shift) => (
                  <ShiftRow key={shift.times.from} of={shift} />
                ))}
              </ul>
            </section>
          ) : (
            <Empty icon="clock" title={t("none_worked")} />
          )
        }
      </Shown>
      <p class="soft">
        {t("break_rule")} {t("tell_operators")}
      </p>
    </div>
  );
};
