/** Hours that couriers have worked in a month, with their corrections and the file for payroll. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { money } from "../../core/format.ts";
import type { CourierHours, HoursWorked, WorkedShift } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-rota/index.ts";
import { t as periodText } from "../../core/texts/periods/index.ts";
import { t as rotaText } from "../../core/texts/rota/index.ts";
import { calendar, isDay, today } from "../../core/time/periods.ts";
import { workTime } from "../../core/time/rota.ts";
import { DAY_MS } from "../../core/time/shifts.ts";
import { Download } from "../../screens/money/download.tsx";
import { filtersOf } from "../../screens/money/period.tsx";
import { MonthBar, monthOf, ShiftRow } from "../../screens/rota/worked.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Select } from "../../ui/forms/select.tsx";
import { Fold } from "../../ui/layout/fold.tsx";
import { nameOf } from "../hours/rota-table.tsx";
import { pages } from "../pages.ts";
import { Fresh } from "../parts/fresh.tsx";
import { useTold } from "../parts/live.ts";
import { openOver } from "../parts/over.ts";
import { courierName } from "../plans/courier-name.ts";
import { isOwn } from "../rights.ts";
import { ShiftDeed, VerdictDeed } from "./deeds.tsx";
import { secondsOf } from "./times.ts";

const filters = filtersOf(pages);
const isOpen = (shift: WorkedShift) => shift.needs_check || shift.is_running;

export const WorkedPage = () => {
  const day = filters.get("day") ?? "";
  const month = monthOf(isDay(day) ? day : today(0));
  const who = filters.get("who") ?? "";
  const courier_id = who.startsWith("cou_") ? who : undefined;
  const query = { ...month, courier_id, all: who === "all" || undefined };
  const revision = useSignal(0);
  const again = () => revision.value++;
  useTold({ types: ["courier.shift_changed"] }, again);
  return (
    <div class="stack worked-page">
      <MonthBar of={month} onChange={(day) => filters.set({ day })} />
      <div class="money-filters">
        <Select
          label={t("couriers")}
          value={who}
          options={[
            { value: "", text: t("employees") },
            { value: "all", text: t("everybody") },
            ...(courier_id ? [{ value: who, text: courierName(who) }] : []),
          ]}
          onChange={(who) => filters.set({ who })}
        />
        <Button icon="add" onPress={() => openOver(<ShiftDeed id={courier_id} onDone={again} />)}>
          {t("add_shift")}
        </Button>
        <Download
          kind="main"
          name={`hours-${month.from.slice(0, 7)}.csv`}
          read={() => call("GET /v1/admin/hours", { query: { ...query, format: "csv" } })}
        >
          {periodText("csv")}
        </Download>
      </div>
      <Fresh<HoursWorked>
        key={month.from + who}
        revision={revision.value}
        read={() => call("GET /v1/admin/hours", { query })}
      >
        {({ couriers }) => <Month of={couriers} onDone={again} />}
      </Fresh>
      <p class="soft small">
        {t("file_hint")} {rotaText("break_rule")}
      </p>
    </div>
  );
};

const Month = ({ of, onDone }: { of: CourierHours[]; onDone: () => unknown }) => {
  if (of.length === 0) return <Empty icon="clock" title={rotaText("none_worked")} />;
  const open = of.flatMap(({ shifts }) => shifts).filter(isOpen).length;
  return (
    <>
      {open > 0 && <p class="money-note">{t("not_final", { count: open })}</p>}
      <div class="card folds">
        {of.map((one) => (
          <Fold
            key={one.courier_id}
            title={[
              nameOf(one),
              workTime(one.worked_s),
              one.cost && one.employed_s > 0 && money(one.cost),
            ]
              .filter(Boolean)
              .join(" · ")}
            opens={of.length === 1 || one.shifts.some((it) => it.needs_check)}
            value={
              one.shifts.some(isOpen) &&
              rotaText(one.shifts.some((it) => it.needs_check) ? "to_check" : "running")
            }
          >
            <ul aria-label={nameOf(one)}>
              {one.shifts.toReversed().map((shift) => (
                <Shift key={shift.times.from} id={one.courier_id} shift={shift} onDone={onDone} />
              ))}
            </ul>
          </Fold>
        ))}
      </div>
    </>
  );
};

const Shift = (about: { id: string; shift: WorkedShift; onDone: () => unknown }) => {
  const { shift } = about;
  const day = calendar(shift.date, "weekday");
  const isPossible = !shift.is_running && secondsOf(shift.times) * 1_000 <= DAY_MS;
  if (isOwn({ courier_id: about.id })) return <ShiftRow of={shift} />;
  return (
    <ShiftRow of={shift}>
      {shift.needs_check && isPossible && (
        <Button
          label={`${t("confirm")}: ${day}`}
          onPress={() => openOver(<VerdictDeed {...about} act="confirm" />)}
        >
          {t("confirm")}
        </Button>
      )}
      <Button label={`${t("correct")}: ${day}`} onPress={() => openOver(<ShiftDeed {...about} />)}>
        {t("correct")}
      </Button>
    </ShiftRow>
  );
};
