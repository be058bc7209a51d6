/** Asks until when the courier works and when they come next, and warns before a shift ends. */

import { computed, signal, useSignal } from "@preact/signals";
import { explain } from "../../core/api/problems.ts";
import { minutes, time, timeZone } from "../../core/format.ts";
import type { NextShift } from "../../core/schema.ts";
import { t } from "../../core/texts/shifts/index.ts";
import { now } from "../../core/time/clock.ts";
import { HOUR_MS, iso, MINUTE_MS, nextFullHour } from "../../core/time/shifts.ts";
import {
  EndLine,
  EndSheet,
  NextLines,
  NextSheet,
  setEnd,
  type Times,
} from "../../screens/shift-times.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { ringOnce } from "../offers/alarm.ts";
import { assignments, refresh } from "../work/assignments.ts";
import { isOnShift } from "./turns.ts";
import "./shift-times.css";

/** Time before the end of a shift at which the courier is warned. */
const WARN_MS = 10 * MINUTE_MS;
const TICK_MS = 10_000;
/** Suggested ends, in hours after the first one. */
const SUGGESTED = [0, 1, 2, 3, 4, 5];
const EXTENSIONS_MINUTES = [30, 60];

const clock = signal(now());
/** End whose warning the courier has closed. */
const confirmed = signal<string | undefined>(undefined);

/** End of the shift while it is near, unless the next shift continues it. */
const nearEnd = computed(() => {
  const { shift_until: end, next_shift: next } = assignments().value ?? {};
  if (!end || !isOnShift() || (next && next.from <= end && next.until > end)) return undefined;
  const left = Date.parse(end) - clock.value;
  return left <= WARN_MS && left > -MINUTE_MS ? end : undefined;
});

/** Rings shortly before the end of the shift, and says when it has ended. Must be called once. */
export const watchShift = () => {
  setInterval(() => {
    clock.value = now();
  }, TICK_MS);
  let wasNear = false;
  nearEnd.subscribe((end) => {
    if (end) ringOnce();
    const work = assignments().value;
    if (wasNear && work && !work.online) {
      const rest = work.deliveries.length > 0 ? ` ${t("finish_work")}` : "";
      toast({ text: t("has_ended") + rest });
    }
    wasNear = end !== undefined;
  });
};

const workUntil = async (at: number) => {
  try {
    await setEnd("me", iso(at));
  } catch (error) {
    toast({ text: explain(error).text, kind: "bad" });
  }
  await refresh();
};

/** Warning above every page. */
export const EndWarning = ({ end = nearEnd.value }: { end?: string }) => {
  if (!end || confirmed.value === end) return null;
  const confirm = () => {
    confirmed.value = end;
  };
  return (
    <section class="refusals shift-ends">
      <b role="alert">{t("ends_soon", { time: time(end) })}</b>
      <div class="side">
        {EXTENSIONS_MINUTES.map((more) => (
          <Button
            key={more}
            label={t("extend_by", { time: minutes(more) })}
            onPress={() => workUntil(Date.parse(end) + more * MINUTE_MS)}
          >
            +{minutes(more)}
          </Button>
        ))}
        <Button onPress={confirm}>{t("keep_end")}</Button>
      </div>
    </section>
  );
};

export const ShiftTimes = ({ of: times, isOn }: { of: Times; isOn: boolean }) => {
  const sheet = useSignal<"end" | "next" | undefined>();
  const open = (name?: "end" | "next") => () => {
    sheet.value = name;
  };
  const edited = useSignal<NextShift | undefined>();
  const at = clock.value;
  const next =
    times.next_shift && Date.parse(times.next_shift.until) > at ? times.next_shift : undefined;
  const of = { ...times, next_shift: next };
  const first = nextFullHour(at + HOUR_MS / 2, timeZone());
  return (
    <div class="shift-times">
      {isOn && of.shift_until && <EndLine of={of} onPress={open("end")} />}
      {isOn && !of.shift_until && (
        <fieldset>
          <legend class="strong">{t("until_when")}</legend>
          {SUGGESTED.map((hours) => first + hours * HOUR_MS).map((end) => (
            <Button
              key={end}
              label={t("until_time", { time: time(end) })}
              onPress={() => workUntil(end)}
            >
              {time(end)}
            </Button>
          ))}
          <Button onPress={open("end")}>{t("other_time")}</Button>
        </fieldset>
      )}
      <NextLines
        of={of}
        onPress={(shift) => {
          edited.value = shift;
          sheet.value = "next";
        }}
      />
      {!isOn && next && Date.parse(next.from) <= at && (
        <p role="status" class="strong">
          {t("is_due")}
        </p>
      )}
      {sheet.value === "end" && <EndSheet of={of} onSaved={refresh} onClose={open()} />}
      {sheet.value === "next" && (
        <NextSheet of={of} shift={edited.value} onSaved={refresh} onClose={open()} />
      )}
    </div>
  );
};
