/** Field for a date at which something begins or ends. It can be empty. */

import type { Signal } from "@preact/signals";
import { date } from "../../core/format.ts";
import { t } from "../../core/texts/desk/index.ts";
import { now } from "../../core/time/clock.ts";
import { isDay } from "../../core/time/periods.ts";
import { Field } from "../../ui/forms/field.tsx";
import { beginningOf, dayOf } from "./local.ts";

type Until = {
  value: Signal<string>;
  hint?: string;
  label?: string;
  /** Earliest date: today by default, and any if empty. */
  least?: string;
  onInput?: () => void;
};

/** Says why a date cannot be used. Browsers themselves stop a form with a partly typed date. */
export const faultOfDay = (day: string, least = ""): string | undefined => {
  if (day === "") return undefined;
  if (!isDay(day)) return t("no_date");
  const first = beginningOf(least);
  return first && day < least ? t("not_before", { date: date(first) }) : undefined;
};

export const Until = ({ label = t("until"), least, ...field }: Until) => (
  <Field
    {...field}
    optional
    label={label}
    type="date"
    invalid={faultOfDay(field.value.value, least ?? dayOf(new Date(now()).toISOString()))}
  />
);
