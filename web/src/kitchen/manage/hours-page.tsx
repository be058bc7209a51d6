/** Opening hours for each weekday, for public holidays, and for single dates. */

import { type Signal, useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { language } from "../../core/language.ts";
import type { Day as NextDay, Restaurant } from "../../core/schema.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { useUnsaved } from "../../ui/forms/unsaved.ts";
import { toast } from "../../ui/layout/toast.tsx";
import { Loaded } from "../../ui/loaded.tsx";
import { Problem } from "../board/problem.tsx";
import { house } from "../shift/house.ts";
import { here } from "../shift/tablet.ts";
import { Closings } from "./closings.tsx";
import { NextDays } from "./next-days.tsx";
import { Ranges } from "./ranges.tsx";
import { DAYS, dayName, eachDay, hoursOf, rangesOf, textsOf, type Week, weekOf } from "./week.ts";
import "./hours-page.css";
import { into } from "../into.ts";

const LAST_ORDER = ["0", "15", "30", "45", "60"];

export const HoursPage = () => {
  const { value, at, error } = house.content();
  const days = useSignal<NextDay[] | undefined>();
  return (
    <Loaded
      value={value}
      at={at}
      problem={error === undefined ? undefined : explain(error).text}
      onRetry={house.refresh}
    >
      {(known) => (
        <div class="hours-page">
          <Hours key={versionOf(known)} restaurant={known} onSaved={into(days)} />
          <Closings closings={known.closings ?? []} onChange={into(days)} />
          {days.value && <NextDays days={days.value} />}
        </div>
      )}
    </Loaded>
  );
};

/** Identifies the saved hours, so that the form starts anew if newer ones arrive. */
const versionOf = (of: Restaurant) =>
  JSON.stringify([of.hours, of.pickup_hours, of.holiday_hours, of.last_order_minutes]);

const Hours = (props: { restaurant: Restaurant; onSaved: (days: NextDay[]) => void }) => {
  const { restaurant, onSaved } = props;
  const week = useSignal(weekOf(restaurant.hours));
  const pickup = useSignal(restaurant.pickup_hours ? weekOf(restaurant.pickup_hours) : undefined);
  const holidays = useSignal(
    restaurant.holiday_hours ? rangesOf(restaurant.holiday_hours) : undefined,
  );
  const last = useSignal(`${restaurant.last_order_minutes ?? 0}`);
  const problem = useSignal<string | undefined>();
  const typed = JSON.stringify([week.value, pickup.value, holidays.value, last.value]);
  const saved = useSignal(typed);
  useUnsaved(saved.value !== typed);
  const save = async () => {
    try {
      const answer = await call("PUT /v1/restaurant/{id}/hours", {
        path: here(),
        body: {
          hours: hoursOf(week.value),
          pickup_hours: pickup.value && hoursOf(pickup.value),
          holiday_hours: holidays.value && textsOf(holidays.value),
          last_order_minutes: Number(last.value),
        },
      });
      problem.value = undefined;
      saved.value = typed;
      onSaved(answer.days);
      toast({ text: m("saved"), kind: "good" });
      await house.refresh();
    } catch (error) {
      problem.value = explain(error).text;
    }
  };
  return (
    <section class="card stack">
      <h2>{m("hours_week")}</h2>
      {DAYS.every((day) => week.value[day].length === 0) && <p class="soft">{m("no_hours")}</p>}
      <WeekFields week={week.value} onChange={into(week)} />
      <div class="wrapped">
        <LastOrder minutes={last} />
      </div>
      <Switch
        label={m("pickup_hours")}
        on={pickup.value !== undefined}
        onChange={(on) => {
          pickup.value = on ? week.value : undefined;
        }}
      />
      {pickup.value && <WeekFields week={pickup.value} onChange={into(pickup)} />}
      <Switch
        label={m("holiday_hours")}
        detail={m("holiday_hours_hint")}
        on={holidays.value !== undefined}
        onChange={(on) => {
          holidays.value = on ? [] : undefined;
        }}
      />
      {holidays.value && (
        <Ranges name={m("on_holidays")} ranges={holidays.value} onChange={into(holidays)} />
      )}
      <Problem text={problem.value} />
      <div class="side saving">
        <Button kind="main" large onPress={save}>
          {m("save")}
        </Button>
        {saved.value !== typed && <span class="soft">{m("unsaved")}</span>}
      </div>
    </section>
  );
};

const LastOrder = ({ minutes }: { minutes: Signal<string> }) => (
  <OneOf
    chips
    label={m("last_order")}
    hint={m("last_order_hint")}
    value={minutes.value}
    options={[...new Set([...LAST_ORDER, minutes.value])].map((value) => ({
      value,
      text: value === "0" ? m("until_closing") : m("minutes_before", { count: Number(value) }),
    }))}
    onChange={into(minutes)}
  />
);

const WeekFields = ({ week, onChange }: { week: Week; onChange: (week: Week) => void }) => (
  <ul class="week">
    {DAYS.map((day, place) => {
      const before = DAYS[place - 1];
      const isSame = before && JSON.stringify(week[before]) === JSON.stringify(week[day]);
      const everyDay = eachDay(() => week[day]);
      const isModel =
        day === DAYS.find((one) => week[one].length > 0) &&
        JSON.stringify(everyDay) !== JSON.stringify(week);
      return (
        <li key={day}>
          <span class="strong day">{dayName(day, language.value)}</span>
          <Ranges
            name={dayName(day, language.value)}
            ranges={week[day]}
            onChange={(ranges) => onChange({ ...week, [day]: ranges })}
          />
          {isModel && (
            <Button kind="quiet" onPress={() => onChange(everyDay)}>
              {m("every_day")}
            </Button>
          )}
          {before && !isSame && week[before].length > 0 && (
            <Button kind="quiet" onPress={() => onChange({ ...week, [day]: week[before] })}>
              {m("as_on", { day: dayName(before, language.value) })}
            </Button>
          )}
        </li>
      );
    })}
  </ul>
);
