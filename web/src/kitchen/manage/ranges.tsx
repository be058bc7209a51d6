/**
 * Fields for the opening hours of a day, which can have several ranges. Without any the restaurant
 * is closed.
 */

import { m } from "../../core/texts/kitchen-manage/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import type { Range } from "./week.ts";

type Ranges = {
  /** Name of the day, for screen readers. */
  name: string;
  ranges: Range[];
  onChange: (ranges: Range[]) => void;
};

const USUAL: Range = { from: "12:00", to: "23:00" };
/** Number of ranges that the city accepts for one day. */
const RANGES_MOST = 6;

export const Ranges = ({ name, ranges, onChange }: Ranges) => {
  const put = (place: number, changed: Partial<Range>) =>
    onChange(ranges.map((range, at) => (at === place ? { ...range, ...changed } : range)));
  return (
    <div class="ranges" role="group" aria-label={name}>
      {ranges.length === 0 && <span class="soft">{m("closed_all_day")}</span>}
      {ranges.map(({ from, to }, place) => (
        <span key={place} class="range">
          <input
            type="time"
            aria-label={m("from")}
            value={from}
            data-empty={from ? undefined : ""}
            {...faultOf(from)}
            onInput={({ currentTarget }) => put(place, { from: currentTarget.value })}
          />
          –
          <input
            type="time"
            aria-label={m("to")}
            value={to}
            data-empty={to ? undefined : ""}
            {...faultOf(to)}
            onInput={({ currentTarget }) => put(place, { to: currentTarget.value })}
          />
          <Button
            icon="close"
            kind="quiet"
            label={m("remove_range", { from, to })}
            onPress={() => onChange(ranges.filter((_, at) => at !== place))}
          />
          <RangeNote from={from} to={to} />
        </span>
      ))}
      <Button
        icon="add"
        disabled={ranges.length >= RANGES_MOST}
        kind="quiet"
        label={m("add_range", { day: name })}
        onPress={() => onChange([...ranges, ranges.length > 0 ? { from: "", to: "" } : USUAL])}
      />
    </div>
  );
};

/** Marks an empty time as `Field` does, so that its form is not saved. */
const faultOf = (time: string) => (time ? {} : { "data-invalid": "", "aria-invalid": true });

const RangeNote = ({ from, to }: Range) => {
  if (!(from && to)) return <small class="problem">{m("range_incomplete")}</small>;
  if (from === to) return <small class="soft">{m("all_day")}</small>;
  return to < from && to !== "00:00" ? <small class="soft">{m("next_day")}</small> : null;
};
