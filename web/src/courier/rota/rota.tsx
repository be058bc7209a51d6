/** The courier's weekly shifts and their calendar. Only freelancers change them here. */

import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { isRefused } from "../../core/api/call-error.ts";
import { answer, call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { contentOf } from "../../core/api/store.ts";
import { inCity } from "../../core/cities.ts";
import { list } from "../../core/format.ts";
import { language } from "../../core/language.ts";
import type { CourierRota } from "../../core/schema.ts";
import { t } from "../../core/texts/rota/index.ts";
import { t as shiftText } from "../../core/texts/shifts/index.ts";
import { t as trackerText } from "../../core/texts/tracker/index.ts";
import { calendar } from "../../core/time/periods.ts";
import { type Rota, secondsIn, workTime } from "../../core/time/rota.ts";
import { DAYS, dayName } from "../../core/time/week.ts";
import { RotaFields } from "../../screens/rota/week.tsx";
import { Shown } from "../../screens/shown.tsx";
import { copyFrom } from "../../ui/copy.ts";
import { FigureTable } from "../../ui/figures.tsx";
import { Button, ButtonLink } from "../../ui/forms/button.tsx";
import { useUnsaved } from "../../ui/forms/unsaved.ts";
import { toast } from "../../ui/layout/toast.tsx";
import { refresh } from "../work/assignments.ts";
import { assigned } from "../work/work.ts";

const path = { id: "me" };
const read = () => answer("GET /v1/delivery/{id}/rota", { path });
const content = () => contentOf<CourierRota>("rota");
const load = () => content().refresh(read);

export const OwnRota = () => {
  // The assignments are loaded again after each event, such as a change by an operator.
  useEffect(() => void load(), [assigned.value]);
  return (
    <Shown<CourierRota> name="rota" read={read}>
      {(rota) => <RotaView of={rota} />}
    </Shown>
  );
};

export const RotaView = ({ of }: { of: CourierRota }) => (
  <div class="stack">
    <section class="card stack">{of.is_employed ? <Given of={of} /> : <Form of={of} />}</section>
    {of.calendar_path && <Subscription address={location.origin + inCity(of.calendar_path)} />}
  </div>
);

const Given = ({ of: { week, days_off: off } }: { of: Rota }) => (
  <>
    <FigureTable
      label={shiftText("my_rota")}
      heads={[shiftText("day"), t("shifts")]}
      rows={DAYS.map((day) => [
        dayName(day, language.value),
        week[day]?.map((range) => <p key={range}>{range}</p>) ?? "–",
      ])}
      sum={[t("a_week"), workTime(secondsIn(week))]}
    />
    {off.length > 0 && (
      <p>{t("off", { days: list(off.map((it) => calendar(it.from, "short", it.to))) })}</p>
    )}
    <p class="soft">{t("is_given")}</p>
  </>
);

const Form = ({ of }: { of: CourierRota }) => {
  const draft = useSignal<(Rota & { version: number }) | undefined>();
  const problem = useSignal<string | undefined>();
  const { week, days_off, version } = draft.value ?? of;
  useUnsaved(draft.value !== undefined);
  const save = async () => {
    problem.value = undefined;
    try {
      await call("PUT /v1/delivery/{id}/rota", { path, body: { week, days_off, version } });
      await Promise.all([load(), refresh()]);
      draft.value = undefined;
      toast({ text: t("saved"), kind: "good" });
    } catch (error) {
      problem.value = explain(error).text;
      await load();
      const newest = content().value?.version ?? version;
      if (isRefused(error, "version_changed")) draft.value = { week, days_off, version: newest };
    }
  };
  return (
    <>
      <RotaFields
        value={{ week, days_off }}
        onChange={(rota) => {
          draft.value = { ...rota, version };
        }}
      />
      {problem.value && (
        <p class="problem" role="alert">
          {problem.value}
        </p>
      )}
      <Button kind="main" onPress={save}>
        {t("save")}
      </Button>
    </>
  );
};

const Subscription = ({ address }: { address: string }) => {
  const shown = useRef<HTMLElement>(null);
  const copy = async () => {
    if (await copyFrom(shown.current)) toast({ text: trackerText("copied"), kind: "good" });
  };
  return (
    <section class="card stack">
      <h2>{t("calendar")}</h2>
      <p class="soft">{t("calendar_hint")}</p>
      <ButtonLink href={address.replace(/^https?/, "webcal")}>{t("subscribe")}</ButtonLink>
      <code ref={shown} class="small" dir="ltr">
        {address}
      </code>
      <Button onPress={copy}>{trackerText("copy")}</Button>
    </section>
  );
};
