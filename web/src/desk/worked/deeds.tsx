/** Dialogs that correct, add, confirm and remove a shift that was worked. */

import { type Signal, useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { time, timeZone } from "../../core/format.ts";
import type { HoursPatch, WorkedShift } from "../../core/schema.ts";
import { t as desk } from "../../core/texts/desk/index.ts";
import { t } from "../../core/texts/desk-rota/index.ts";
import { t as rotaText } from "../../core/texts/rota/index.ts";
import { t as shiftText } from "../../core/texts/shifts/index.ts";
import { now } from "../../core/time/clock.ts";
import { localOf } from "../../core/time/local.ts";
import { calendar, isDay, today } from "../../core/time/periods.ts";
import { workTime } from "../../core/time/rota.ts";
import { isRemoved, timesText } from "../../screens/rota/worked.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { couriers, load as loadOverview } from "../now/overview.ts";
import { Choose } from "../parts/choose.tsx";
import { Deed } from "../parts/deed.tsx";
import { openOver } from "../parts/over.ts";
import { courierName } from "../plans/courier-name.ts";
import { type Clocks, hasOrder, secondsOf, type Typed, timesOf, typedOf } from "./times.ts";

type About = { id?: string; shift?: WorkedShift; onDone: () => unknown };
const NO_TIMES: Clocks = { from: "", until: "" };

const send = async ({ id = "", shift, onDone }: About, patch: HoursPatch) => {
  const body = { ...patch, replaces: shift?.times.from };
  await call("PATCH /v1/admin/couriers/{id}/hours", { path: { id }, body });
  await Promise.all([onDone(), loadOverview()]);
};

const Why = ({ value }: { value: Signal<string> }) => (
  <Field label={desk("reason")} value={value} maxLength={200} hint={t("reason_hint")} />
);

const describe = (id: string, { date, times }: WorkedShift) => (
  <>
    <bdi>{courierName(id)}</bdi>: {calendar(date, "weekday")}, {timesText(times)}
  </>
);

/** Confirms a doubtful shift as it is, or removes a shift. */
export const VerdictDeed = (about: Required<About> & { act: "confirm" | "remove" }) => {
  const { id, shift, act } = about;
  const reason = useText();
  const times = act === "confirm" ? shift.times : undefined;
  return (
    <Deed
      bad={!times}
      title={t(`${act}_shift`)}
      what={describe(id, shift)}
      act={t(`${act}_shift`)}
      done={t("hours_saved")}
      waits={!reason.value.trim()}
      onDo={() => send(about, { times, reason: reason.value })}
    >
      <Why value={reason} />
    </Deed>
  );
};

type Span = { of: Clocks; fault?: string; onChange: (clocks: Partial<Clocks>) => void };

const Span = ({ of, fault, onChange }: Span) => (
  <>
    {(["from", "until"] as const).map((name) => (
      <Field
        key={name}
        type="time"
        label={shiftText(name)}
        value={{ value: of[name] }}
        invalid={name === "until" ? fault : undefined}
        onInput={(clock) => onChange({ [name]: clock })}
      />
    ))}
  </>
);

/** Corrects `shift`, or adds one for a courier whom the operator can choose. */
export const ShiftDeed = (about: About) => {
  const { shift } = about;
  const zone = timeZone();
  const id = useSignal(about.id);
  const reason = useText();
  const typed = useSignal<Typed>(
    shift && !isRemoved(shift)
      ? typedOf(shift.times, zone)
      : { ...NO_TIMES, date: shift?.date ?? today(0), breaks: [] },
  );
  const set = (members: Partial<Typed>) => {
    typed.value = { ...typed.value, ...members };
  };
  const { date, breaks } = typed.value;
  const last = shift?.last_delivery_at;
  const spans = shift ? [shift.times, ...(shift.times.breaks ?? [])] : [];
  const known = [...spans.flatMap((it) => [it.from, it.until]), ...(last ? [last] : [])];
  const isFilled = isDay(date) && [typed.value, ...breaks].every((it) => it.from && it.until);
  const times = isFilled ? timesOf(typed.value, known, zone) : undefined;
  const isAhead = times && Date.parse(times.until) > Math.max(now(), ...known.map(Date.parse));
  const paused = (times?.breaks ?? []).reduce((sum, it) => sum + secondsOf(it), 0);
  const title = t(shift ? "correct_shift" : "add_shift");
  const approved = couriers().value?.data.filter((it) => it.approved) ?? [];
  return (
    <Deed
      title={title}
      what={
        shift &&
        about.id && (
          <>
            {describe(about.id, shift)} {shift.is_running && <p>{t("ends_it")}</p>}
          </>
        )
      }
      act={title}
      done={t("hours_saved")}
      waits={!(times && id.value && reason.value.trim())}
      onDo={() => send({ ...about, id: id.value }, { times, reason: reason.value })}
    >
      {!shift && (
        <Choose
          label={desk("courier")}
          value={id}
          options={approved.map((it) => ({
            value: it.courier_id,
            text: it.name ?? courierName(it.courier_id),
          }))}
        />
      )}
      <div class="field-pair">
        <Field
          type="date"
          label={shiftText("day")}
          value={{ value: date }}
          onInput={(date) => set({ date })}
        />
        <Span of={typed.value} fault={isAhead ? t("is_ahead") : undefined} onChange={set} />
      </div>
      {last && (shift.needs_check || shift.is_running) && (
        <Button onPress={() => set({ until: localOf(last, zone)[1] })}>
          {t("use_last", { time: time(last) })}
        </Button>
      )}
      {breaks.map((one, at) => (
        <fieldset key={at} class="field-pair">
          <legend class="strong">{t("break")}</legend>
          <Span
            of={one}
            fault={
              times && at === breaks.length - 1 && !hasOrder(times) ? t("bad_breaks") : undefined
            }
            onChange={(clocks) => set({ breaks: breaks.with(at, { ...one, ...clocks }) })}
          />
          <Button
            icon="erase"
            label={rotaText("remove")}
            onPress={() => set({ breaks: breaks.toSpliced(at, 1) })}
          />
        </fieldset>
      ))}
      <div class="side wrap">
        <Button icon="add" onPress={() => set({ breaks: [...breaks, NO_TIMES] })}>
          {t("break")}
        </Button>
        <p class="grow number" role="status">
          {times &&
            hasOrder(times) &&
            `${timesText(times)} · ${workTime(secondsOf(times) - paused)}`}
        </p>
      </div>
      <Why value={reason} />
      {shift && about.id && !isRemoved(shift) && (
        <Button
          kind="quiet"
          onPress={() =>
            openOver(<VerdictDeed {...about} id={about.id ?? ""} shift={shift} act="remove" />)
          }
        >
          {t("remove_shift")}
        </Button>
      )}
    </Deed>
  );
};
