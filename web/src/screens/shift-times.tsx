/** End of a courier's shift and the next shift, with the dialogs that change them. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { call } from "../core/api/nodes.ts";
import { explain } from "../core/api/problems.ts";
import { day, time, timeZone } from "../core/format.ts";
import type { Courier, NextShift } from "../core/schema.ts";
import { t } from "../core/texts/shifts/index.ts";
import { now } from "../core/time/clock.ts";
import { localOf, momentOf } from "../core/time/local.ts";
import { DAY_MS, firstAfter, HOUR_MS, iso, MINUTE_MS, nextFullHour } from "../core/time/shifts.ts";
import { Button } from "../ui/forms/button.tsx";
import { Field } from "../ui/forms/field.tsx";
import { Icon } from "../ui/icon.tsx";
import { Sheet } from "../ui/layout/sheet.tsx";
import "./shift-times.css";

export type Times = Pick<
  Courier,
  "courier_id" | "shift_until" | "next_shift" | "later_shifts" | "name"
> & {
  online?: boolean;
};

const USUAL_MS = 4 * HOUR_MS;
/** Number of announced shifts that are shown at first. A rota announces many. */
const FIRST_LINES = 2;
const AHEAD_MS = 14 * DAY_MS;
/** Time for which the server still accepts a start that has passed. */
const JUST_PASSED_MS = 10 * MINUTE_MS;

/** Formats a period: "tomorrow, 18:00 – 01:00" */
export const period = ({ from, until }: NextShift): string =>
  `${day(from)}, ${time(from)} – ${time(until)}`;

export const setEnd = (id: string, until: string) =>
  call("PUT /v1/delivery/{id}/shift/end", { path: { id }, body: { until } });

/** A line without `onPress` can only be read. */
type Line = { of: Times; onPress?: () => void };

export const EndLine = ({ of: { shift_until: at }, onPress }: Line) => (
  <TimeLine name={t("end")} text={at ? `${day(at)}, ${time(at)}` : t("no_end")} onPress={onPress} />
);

/** A line for each announced shift, and one that adds another. */
export const NextLines = ({
  of,
  onPress,
}: {
  of: Times;
  onPress?: (shift?: NextShift) => void;
}) => {
  const all = [of.next_shift ?? [], of.later_shifts ?? []]
    .flat()
    .filter((it) => Date.parse(it.until) > now());
  const isWhole = useSignal(false);
  const shown = isWhole.value ? all : all.slice(0, FIRST_LINES);
  const lines = onPress || all.length === 0 ? [...shown, undefined] : shown;
  return (
    <>
      {lines.map((shift, place) => (
        <TimeLine
          key={shift?.from ?? ""}
          name={t(place === 0 ? "next" : "further")}
          text={shift ? period(shift) : t(place === 0 ? "not_announced" : "add")}
          onPress={onPress && (() => onPress(shift))}
        />
      ))}
      {shown.length < all.length && (
        <Button
          kind="quiet"
          onPress={() => {
            isWhole.value = true;
          }}
        >
          {t("all_shifts", { count: all.length })}
        </Button>
      )}
    </>
  );
};

const TimeLine = ({
  name,
  text,
  onPress,
}: {
  name: string;
  text: string;
  onPress?: () => void;
}) => {
  const words = (
    <span class="grow">
      <span class="soft">{name}</span> <b class="number">{text}</b>
    </span>
  );
  if (!onPress) return <p class="shift-line">{words}</p>;
  return (
    <button type="button" class="shift-line" onClick={onPress}>
      {words}
      <Icon name="next" />
    </button>
  );
};

type Dialog = { of: Times; onSaved: () => unknown; onClose: () => void };
type Form = Dialog & {
  title: string;
  hint: string;
  save: () => unknown;
  /** Name of the button that removes the time. `undefined` if none is set. */
  removal?: string;
  remove: () => unknown;
  children: ComponentChildren;
};

const Form = ({ of, title, hint, save, removal, remove, onSaved, onClose, children }: Form) => {
  const problem = useSignal<string | undefined>();
  const send = (request: () => unknown) => async () => {
    try {
      await request();
      await onSaved();
      onClose();
    } catch (error) {
      const { text, fields } = explain(error);
      problem.value = fields["/from"] ? t("overlaps") : text;
    }
  };
  const foot = (
    <Button kind="main" wide onPress={send(save)}>
      {t("save")}
    </Button>
  );
  return (
    <Sheet title={title} onClose={onClose} foot={foot}>
      {of.name && <bdi class="strong">{of.name}</bdi>}
      {children}
      <p class="soft">{hint}</p>
      {removal && <Button onPress={send(remove)}>{removal}</Button>}
      {problem.value && (
        <p class="problem" role="alert">
          {problem.value}
        </p>
      )}
    </Sheet>
  );
};

/** Field for the end of a shift that runs from this time of day. */
const Until = ({ value, from }: { value: { value: string }; from: string }) => (
  <Field
    type="time"
    label={t("until")}
    value={value}
    hint={value.value && value.value <= from ? t("next_day") : undefined}
    invalid={value.value ? undefined : t("enter_time")}
  />
);

export const EndSheet = (dialog: Dialog) => {
  const { courier_id: id, shift_until } = dialog.of;
  const zone = timeZone();
  const until = useSignal(
    localOf(shift_until ?? iso(nextFullHour(now(), zone) + USUAL_MS), zone)[1],
  );
  return (
    <Form
      {...dialog}
      title={t("end")}
      hint={t("end_hint")}
      save={() => setEnd(id, firstAfter(now(), until.value, zone))}
      removal={shift_until ? t("no_end") : undefined}
      remove={() => call("DELETE /v1/delivery/{id}/shift/end", { path: { id } })}
    >
      <Until value={until} from={localOf(iso(now()), zone)[1]} />
    </Form>
  );
};

/** Changes `shift`, or announces a new one, whose fields `suggested` fills. */
export const NextSheet = (dialog: Dialog & { shift?: NextShift; suggested?: NextShift }) => {
  const { courier_id: id, online } = dialog.of;
  const replaces = dialog.shift?.from;
  const patch = (shift?: NextShift) =>
    call("PATCH /v1/delivery/{id}/shifts", { path: { id }, body: { replaces, shift } });
  const zone = timeZone();
  const soon = nextFullHour(now() + (online ? DAY_MS - HOUR_MS : 0), zone);
  const first = dialog.shift ??
    dialog.suggested ?? { from: iso(soon), until: iso(soon + USUAL_MS) };
  const [firstDate, firstTime] = localOf(iso(Math.max(Date.parse(first.from), now())), zone);
  const date = useSignal(firstDate);
  const from = useSignal(firstTime);
  const until = useSignal(localOf(first.until, zone)[1]);
  const ahead = Date.parse(date.value) - Date.parse(localOf(iso(now()), zone)[0]);
  const isDay = ahead >= 0 && ahead < AHEAD_MS;
  const start = isDay && from.value ? Date.parse(momentOf(date.value, from.value, zone)) : now();
  const passed = start <= now() - JUST_PASSED_MS ? t("has_passed") : undefined;
  const save = () => patch({ from: iso(start), until: firstAfter(start, until.value, zone) });
  return (
    <Form
      {...dialog}
      title={t("next")}
      hint={t("next_hint")}
      save={save}
      removal={replaces ? t("withdraw") : undefined}
      remove={() => patch()}
    >
      <Field
        type="date"
        label={t("day")}
        value={date}
        hint={day(start)}
        invalid={isDay ? undefined : t("bad_day")}
      />
      <div class="shift-span">
        <Field
          type="time"
          label={t("from")}
          value={from}
          invalid={from.value ? passed : t("enter_time")}
        />
        <Until value={until} from={from.value} />
      </div>
    </Form>
  );
};
