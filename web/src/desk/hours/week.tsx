/** The week: its gaps, the rota as a draft, and trials of that draft. */

import { useSignal } from "@preact/signals";
import { useMemo } from "preact/hooks";
import { isRefused } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { list, timeZone } from "../../core/format.ts";
import type { CityRota, ComingHours, CourierRota } from "../../core/schema.ts";
import { t as hoursText } from "../../core/texts/desk-hours/index.ts";
import { t } from "../../core/texts/desk-rota/index.ts";
import { t as reportText } from "../../core/texts/reports/index.ts";
import { t as rotaText } from "../../core/texts/rota/index.ts";
import { now } from "../../core/time/clock.ts";
import { type Rota, secondsIn } from "../../core/time/rota.ts";
import { Button } from "../../ui/forms/button.tsx";
import { useUnsaved } from "../../ui/forms/unsaved.ts";
import { toast } from "../../ui/layout/toast.tsx";
import { openOver } from "../parts/over.ts";
import { said } from "../parts/said.ts";
import { may } from "../rights.ts";
import { type Edits, hoursWith, withRota, withWeeks } from "./draft.ts";
import { Gaps, Grid, weekOf } from "./grid.tsx";
import { nameOf, RotaSheet, RotaTable } from "./rota-table.tsx";
import { Trials } from "./trials.tsx";

/** Number of rows up to which couriers without a rota are listed at first. */
const FIRST_ROWS = 8;
const NAMED_GAPS = 2;

type WeekView = { rota: CityRota; coming: ComingHours; reload: () => Promise<unknown> };

export const WeekView = ({ rota: { couriers, more_couriers }, coming, reload }: WeekView) => {
  const edits = useSignal<Edits>({});
  const problem = useSignal<string | undefined>();
  /** Whether the last attempt met newer rotas, which the next one replaces. */
  const overwrites = useSignal(false);
  const isWhole = useSignal(false);
  const isEdited = (it: CourierRota) => it.courier_id in edits.value;
  const edited = couriers.filter(isEdited);
  useUnsaved(edited.length > 0);
  const rows = couriers.map((it) => ({ ...it, ...edits.value[it.courier_id] }));
  const isPlanned = (it: CourierRota) => it.is_employed || isEdited(it) || secondsIn(it.week) > 0;
  const listed = rows.filter((it, at) => isWhole.value || at < FIRST_ROWS || isPlanned(it));
  const hours = useMemo(
    () => weekOf(hoursWith(edits.value, couriers, coming, { now: now(), zone: timeZone() })),
    [edits.value, couriers, coming],
  );
  const set = (next: Edits) => {
    [edits.value, problem.value] = [next, undefined];
    overwrites.value = false;
  };
  const edit = (row: CourierRota) => {
    const saved = couriers.find((it) => it.courier_id === row.courier_id) ?? row;
    const take = (rota: Rota) => set(withRota(edits.value, saved, rota));
    openOver(<RotaSheet of={row} all={rows} onDone={take} />);
  };
  const save = async () => {
    const changes = edited.map((saved) => {
      const { week, days_off, version } = edits.value[saved.courier_id] ?? saved;
      const rota = { week, days_off, version: overwrites.value ? saved.version : version };
      return { courier_id: saved.courier_id, rota };
    });
    try {
      await call("PATCH /v1/admin/rota", { body: { couriers: changes } });
      await reload();
      set({});
      toast({ text: rotaText("saved"), kind: "good" });
    } catch (error) {
      overwrites.value = isRefused(error, "version_changed");
      const wrong = edited[Number(Object.keys(explain(error).fields)[0]?.split("/")[2])];
      if (overwrites.value) await reload();
      problem.value = [wrong && nameOf(wrong), said(error)].filter(Boolean).join(": ");
    }
  };
  const overtaken = edited.filter((it) => it.version !== edits.value[it.courier_id]?.version);
  const alert =
    overtaken.length > 0 ? t("overtaken", { names: list(overtaken.map(nameOf)) }) : problem.value;
  return (
    <div class="coming-hours planned-week">
      <section class="stack">
        <Gaps hours={hours} most={NAMED_GAPS} />
        <Grid hours={hours} />
      </section>
      <section class="stack">
        <h2>{t("weekly_shifts")}</h2>
        {may("operator") && (
          <p class="soft small">{rows.length > 0 ? t("edit_hint") : hoursText("nobody_to_call")}</p>
        )}
        <RotaTable
          label={t("weekly_shifts")}
          rows={listed}
          isChanged={isEdited}
          onEdit={may("operator") ? edit : undefined}
        />
        {listed.length < rows.length && (
          <Button
            kind="quiet"
            onPress={() => {
              isWhole.value = true;
            }}
          >
            {reportText("show_all", { count: rows.length })}
          </Button>
        )}
        {more_couriers > 0 && <p class="soft">{hoursText("more", { count: more_couriers })}</p>}
        {alert && (
          <p class="problem" role="alert">
            {alert}
          </p>
        )}
        {edited.length > 0 && (
          <div class="side wrap">
            <Button kind="main" onPress={save}>
              {rotaText("save")}
            </Button>
            <Button kind="quiet" onPress={() => set({})}>
              {t("discard")}
            </Button>
            <span class="soft">{t("is_draft")}</span>
          </div>
        )}
        {may("operator") && (
          <Trials
            planned={rows.filter(isPlanned)}
            all={rows}
            onTake={(weeks) => set(withWeeks(edits.value, couriers, weeks))}
          />
        )}
      </section>
    </div>
  );
};
