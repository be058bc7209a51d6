/** Choice of a period. It is part of the page's address, so that Back and a reload keep it. */

import { useSignal } from "@preact/signals";
import { t } from "../../core/texts/periods/index.ts";
import { type Days, daysOf, isDay, lengthOf, PERIODS, today } from "../../core/time/periods.ts";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Field } from "../../ui/forms/field.tsx";
import { Select } from "../../ui/forms/select.tsx";
import "./money.css";

const CHOICES = ["always", ...PERIODS, "other"] as const;
type Choice = (typeof CHOICES)[number];
/** Maximum number of days in a report, as the server allows it. */
const MOST_DAYS = 1_100;

/** Values in the address of a page. */
export type Filters = {
  get: (name: string) => string | undefined;
  /** Changes values. An empty one is removed. */
  set: (values: Record<string, string>) => void;
};

type Pages = {
  now: { value: { query: URLSearchParams } };
  go: (address: string, how: "replace") => void;
};

export const filtersOf = (pages: Pages): Filters => ({
  get: (name) => pages.now.value.query.get(name) || undefined,
  set: (values) => {
    const address = new URL(location.href);
    for (const [name, value] of Object.entries(values)) {
      if (value) address.searchParams.set(name, value);
      else address.searchParams.delete(name);
    }
    pages.go(address.pathname + address.search, "replace");
  },
});

const faultOf = (days: Days): string | undefined => {
  if (days.to < days.from) return t("reversed");
  return lengthOf(days) > MOST_DAYS ? t("too_long", { count: MOST_DAYS }) : undefined;
};
const isUsable = (days: Days) => isDay(days.from) && isDay(days.to) && !faultOf(days);

/** Chosen period. `days` is `undefined` for all dates, which needs `usual` to be `always`. */
export const periodOf = <Usual extends Exclude<Choice, "other">>(
  filters: Filters,
  usual: Usual,
  day = today(),
) => {
  const own = { from: filters.get("from") ?? "", to: filters.get("to") ?? "" };
  const named = PERIODS.find((name) => name === filters.get("period")) ?? usual;
  const choice: Choice = isUsable(own) ? "other" : named;
  const days = choice === "always" ? undefined : choice === "other" ? own : daysOf(choice, day);
  return { filters, usual, choice, days: days as Usual extends "always" ? Days | undefined : Days };
};

type Period = { filters: Filters; usual: Choice; choice: Choice; days?: Days };

/** Part of a file's name for a period. */
export const fileDays = (days?: Days): string =>
  days ? [...new Set([days.from, days.to])].join("_") : "all";

export const PeriodChoice = ({ of: { filters, usual, choice, days } }: { of: Period }) => {
  const choose = (next: Choice) =>
    filters.set(
      next === "other"
        ? { period: "", ...(days ?? daysOf("month")) }
        : { period: next === usual ? "" : next, from: "", to: "" },
    );
  const offered = CHOICES.filter((value) => value !== "always" || usual === "always");
  const options = offered.map((value) => ({ value, text: t(value) }));
  const both = { label: t("period"), value: choice, options, onChange: choose };
  return (
    <>
      <div class="period-choice">
        <OneOf chips bare {...both} />
        <Select {...both} />
      </div>
      {choice === "other" && days && <OwnDays days={days} onChange={filters.set} />}
    </>
  );
};

const OwnDays = ({ days, onChange }: { days: Days; onChange: (days: Days) => void }) => {
  const [from, to] = [useSignal(days.from), useSignal(days.to)];
  const typed = () => ({ from: from.value, to: to.value });
  const take = () => isUsable(typed()) && onChange(typed());
  const fault = isDay(from.value) && isDay(to.value) ? faultOf(typed()) : undefined;
  return (
    <div class="money-filters">
      <Field type="date" label={t("from")} value={from} onInput={take} />
      <Field type="date" label={t("to")} value={to} onInput={take} invalid={fault} />
    </div>
  );
};
