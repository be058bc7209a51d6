/** Fields for the hours of each weekday, such as `18:00-22:00, 23:00-01:00`, and for days off. */

import { useSignal } from "@preact/signals";
import { useLayoutEffect } from "preact/hooks";
import { language } from "../../core/language.ts";
import type { DaysOff, Hours } from "../../core/schema.ts";
import { t as periodText } from "../../core/texts/periods/index.ts";
import { t } from "../../core/texts/rota/index.ts";
import { isDay, today } from "../../core/time/periods.ts";
import { faultOn, type Rota, rangesIn } from "../../core/time/rota.ts";
import { DAYS, dayName } from "../../core/time/week.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Field } from "../../ui/forms/field.tsx";
import "./rota.css";

const RANGE = /^([01]\d|2[0-3]):[0-5]\d-(([01]\d|2[0-3]):[0-5]\d|24:00)$/;
const MOST_PERIODS = 32;

type Editing<T> = { value: T; onChange: (value: T) => void };

/** With `ofShifts`, the hours must obey the rules for shifts, and a day can repeat the one before. */
export const Week = ({ value, onChange, ofShifts }: Editing<Hours> & { ofShifts?: boolean }) => (
  <div class={ofShifts ? "weekdays of-shifts" : "weekdays"}>
    {DAYS.map((day, at) => {
      const name = dayName(day, language.value, ofShifts ? "long" : "short");
      const set = (ranges: string[]) =>
        onChange({ ...value, [day]: ranges.length > 0 ? ranges : undefined });
      const fault = ofShifts && faultOn(value, day);
      const model = DAYS.slice(0, at).findLast((before) => value[before]?.length);
      const copy = model && t("as_on", { day: dayName(model, language.value, "short") });
      return (
        <div key={day} class="weekday">
          <Day
            name={name}
            ranges={value[day] ?? []}
            example={ofShifts ? undefined : "18:00-22:00"}
            fault={fault ? t(`bad_${fault}`) : undefined}
            onChange={set}
          />
          {ofShifts && model && (
            <Button kind="quiet" label={`${name}: ${copy}`} onPress={() => set(value[model] ?? [])}>
              {copy}
            </Button>
          )}
        </div>
      );
    })}
  </div>
);

const isValid = (text: string) => rangesIn(text).every((range) => RANGE.test(range));

type Day = {
  name: string;
  ranges: string[];
  example?: string;
  fault?: string;
  onChange: (ranges: string[]) => void;
};

const Day = ({ name, ranges, example, fault, onChange }: Day) => {
  const typed = useSignal(ranges.join(", "));
  const there = ranges.join();
  useLayoutEffect(() => {
    if (rangesIn(typed.peek()).join() !== there) typed.value = there.replaceAll(",", ", ");
  }, [there]);
  return (
    <Field
      label={name}
      value={typed}
      placeholder={example}
      autocomplete="off"
      invalid={isValid(typed.value) ? fault : t("no_hours")}
      onInput={(text) => {
        if (isValid(text)) onChange(rangesIn(text));
      }}
    />
  );
};

const Period = ({ value, onChange }: Editing<DaysOff>) => {
  const field = (name: "from" | "to", fault?: string) => (
    <Field
      type="date"
      label={periodText(name)}
      value={{ value: value[name] }}
      invalid={isDay(value[name]) ? fault : t("enter_day")}
      onInput={(date) => onChange({ ...value, [name]: date })}
    />
  );
  return (
    <>
      {field("from")}
      {field("to", value.to < value.from ? periodText("reversed") : undefined)}
    </>
  );
};

export const RotaFields = ({ value, onChange }: Editing<Rota>) => {
  const off = value.days_off;
  const setOff = (days_off: DaysOff[]) => onChange({ ...value, days_off });
  return (
    <>
      <p class="soft small">{t("week_hint")}</p>
      <Week ofShifts value={value.week} onChange={(week) => onChange({ ...value, week })} />
      {off.map((days, at) => (
        <fieldset key={at} class="field-pair">
          <legend class="strong">{t("days_off")}</legend>
          <Period value={days} onChange={(next) => setOff(off.with(at, next))} />
          <Button icon="erase" label={t("remove")} onPress={() => setOff(off.toSpliced(at, 1))} />
        </fieldset>
      ))}
      <Button
        icon="add"
        disabled={off.length >= MOST_PERIODS}
        onPress={() => setOff([...off, { from: today(0), to: today(0) }])}
      >
        {t("add_days_off")}
      </Button>
    </>
  );
};
