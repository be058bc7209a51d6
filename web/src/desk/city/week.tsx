/** Fields for the hours of each weekday, such as `18:00-22:00, 23:00-01:00`. */

import { useSignal } from "@preact/signals";
import { useLayoutEffect } from "preact/hooks";
import { language } from "../../core/language.ts";
import type { Hours } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-city/index.ts";
import { DAYS } from "../../core/time/week.ts";
import { Field } from "../../ui/forms/field.tsx";

/** Some Monday. The names of the weekdays are formatted from the days after it. */
const FIRST = Date.UTC(2024, 0, 1, 12);
const RANGE = /^([01]?\d|2[0-3]):[0-5]\d-(([01]?\d|2[0-3]):[0-5]\d|24:00)$/;

type Week = { value: Hours; onChange: (value: Hours) => void };

export const Week = ({ value, onChange }: Week) => (
  <div class="weekdays">
    {DAYS.map((day, at) => (
      <Day
        key={day}
        name={new Intl.DateTimeFormat(language.value, { weekday: "short", timeZone: "UTC" }).format(
          FIRST + at * 86_400_000,
        )}
        ranges={value[day] ?? []}
        onChange={(ranges) => onChange({ ...value, [day]: ranges.length > 0 ? ranges : undefined })}
      />
    ))}
  </div>
);

const rangesIn = (text: string): string[] =>
  text
    .replace(/\s*[–-]\s*/g, "-")
    .replace(/\b\d:/g, "0$&")
    .split(/[,;\s]+/)
    .filter(Boolean);

const isValid = (text: string) => rangesIn(text).every((range) => RANGE.test(range));

type Day = { name: string; ranges: string[]; onChange: (ranges: string[]) => void };

const Day = ({ name, ranges, onChange }: Day) => {
  const typed = useSignal(ranges.join(", "));
  const there = ranges.join();
  useLayoutEffect(() => {
    if (rangesIn(typed.peek()).join() !== there) typed.value = there.replaceAll(",", ", ");
  }, [there]);
  return (
    <Field
      label={name}
      value={typed}
      placeholder="18:00-22:00"
      autocomplete="off"
      invalid={!isValid(typed.value) ? t("no_hours") : undefined}
      onInput={(text) => {
        if (isValid(text)) onChange(rangesIn(text));
      }}
    />
  );
};
