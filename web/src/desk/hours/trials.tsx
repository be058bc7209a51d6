/** Plays last week's orders with the draft of the rota, and compares the last two trials. */

import { useSignal } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import { CallError } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { list, percent } from "../../core/format.ts";
import type { CourierRota, Replay } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-rota/index.ts";
import { calendar } from "../../core/time/periods.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Select } from "../../ui/forms/select.tsx";
import { said } from "../parts/said.ts";
import { isSameWeek, type Weeks } from "./draft.ts";
import { Comparison, DayChart, difference } from "./replay.tsx";
import { RotaTable } from "./rota-table.tsx";

const TRIPS = ["2", "3", "4"];
const SHARES = [80, 85, 90, 95, 98];

export type Trial = {
  /** Position among the trials of this visit, from 1. */
  number: number;
  weeks: Weeks;
  replay: Replay;
  orders_per_trip?: number;
  /** Percentage of kept promises for which the weeks were suggested. */
  share?: number;
};

type Trials = {
  /** Couriers whose weeks are played. All others work as they did. */
  planned: CourierRota[];
  all: CourierRota[];
  onTake: (weeks: Weeks) => void;
};

const problemOf = (error: unknown): string => {
  if (explain(error).fields["/from"]) return t("too_large");
  const failure = error instanceof CallError ? error.failure : undefined;
  const isBusy = failure?.kind === "not_done" && failure.last === "shedding";
  return isBusy ? t("busy") : said(error);
};

export const Trials = ({ planned, all, onTake }: Trials) => {
  const trials = useSignal<Trial[]>([]);
  const state = useSignal<{ isPlaying?: boolean; problem?: string }>({});
  const [trip, share] = [useSignal(""), useSignal("90")];
  const end = useMemo(() => new AbortController(), []);
  useEffect(() => () => end.abort(), []);
  const play = async (suggest_for_percent?: number) => {
    const rota = planned.map(({ courier_id, week }) => ({ courier_id, week }));
    const orders_per_trip = Number(trip.value) || undefined;
    const body = { rota, orders_per_trip, suggest_for_percent };
    if (state.value.isPlaying) return;
    state.value = { isPlaying: true };
    try {
      const replay = await call("POST /v1/admin/replays", { body, slow: true, signal: end.signal });
      const played = [...rota, ...(replay.suggested ?? [])];
      const weeks = Object.fromEntries(played.map((it) => [it.courier_id, it.week]));
      const before = trials.value.slice(0, 1);
      const number = (before[0]?.number ?? 0) + 1;
      const trial = { number, weeks, replay, orders_per_trip, share: suggest_for_percent };
      if (replay.days.length > 0) trials.value = [trial, ...before];
      const why = replay.days_left_out.length > 0 ? leftOut(replay) : t("no_orders");
      state.value = { problem: replay.days.length > 0 ? undefined : why };
    } catch (error) {
      state.value = { problem: problemOf(error) };
    }
  };
  const [last, previous] = trials.value;
  return (
    <section class="card stack" aria-label={t("try")}>
      <h2>{t("try")}</h2>
      <p class="soft">{t("try_hint")}</p>
      <div class="money-filters">
        <Select
          label={t("trip")}
          value={trip.value}
          options={["", ...TRIPS].map((value) => ({ value, text: value || t("as_now") }))}
          onChange={(value) => {
            trip.value = value;
          }}
        />
        <Button icon="play" onPress={() => play()}>
          {t("play")}
        </Button>
      </div>
      <div class="money-filters">
        <Select
          label={t("share")}
          value={share.value}
          options={SHARES.map((it) => ({ value: `${it}`, text: percent(it / 100) }))}
          onChange={(value) => {
            share.value = value;
          }}
        />
        <Button disabled={planned.length === 0} onPress={() => play(Number(share.value))}>
          {t("suggest")}
        </Button>
      </div>
      <p role="status" class={state.value.problem ? "problem" : "trial-verdict"}>
        {state.value.isPlaying ? t("playing") : (state.value.problem ?? (last && verdict(last)))}
      </p>
      {last && <Results {...{ last, previous, all, onTake }} />}
    </section>
  );
};

const titleOf = ({ number, share }: Trial) => t(share ? "suggestion" : "trial", { number });
const verdict = (trial: Trial) => `${titleOf(trial)}: ${difference(trial.replay.total)}`;
const leftOut = ({ days_left_out: days }: Replay) =>
  t("left_out", { days: list(days.map((date) => calendar(date, "weekday"))) });

export const Results = (props: Omit<Trials, "planned"> & { last: Trial; previous?: Trial }) => {
  const { last, previous, all, onTake } = props;
  const { replay, share } = last;
  const both = previous ? [last, previous] : [last];
  const kept = 1 - replay.total.tried.late.mean / replay.total.orders;
  const differs = (weeks: Weeks, it: CourierRota) =>
    !isSameWeek(weeks[it.courier_id] ?? {}, it.week);
  const isDraft = ({ weeks }: Trial) => !all.some((it) => differs(weeks, it));
  const suggested = all.filter((it) => it.courier_id in last.weeks);
  return (
    <>
      {!replay.matches_reality && <p class="money-note strong">{t("rough")}</p>}
      {share && kept < share / 100 && (
        <p class="money-note">
          {t("missed", {
            share: percent(share / 100),
            kept: percent(Math.floor(kept * 100) / 100),
          })}
        </p>
      )}
      <Comparison
        of={replay.total}
        trials={both.map((it) => {
          const trip = it.orders_per_trip && t("on_trip", { count: it.orders_per_trip });
          return [trip ? `${titleOf(it)} (${trip})` : titleOf(it), it.replay.total.tried];
        })}
      />
      <p class="soft small">
        {t("limits", { runs: replay.runs })}{" "}
        {t("new_promises", { trial: titleOf(last), late: replay.total.late_by_new_promises.mean })}{" "}
        {replay.days_left_out.length > 0 && leftOut(replay)}{" "}
        {both.some((it) => it.orders_per_trip) && t("trip_hint")}
      </p>
      {share && (
        <RotaTable
          label={titleOf(last)}
          rows={suggested.map((it) => ({ ...it, week: last.weeks[it.courier_id] ?? {} }))}
          isChanged={(row) =>
            all.some((it) => it.courier_id === row.courier_id && differs(last.weeks, it))
          }
        />
      )}
      <div class="side wrap">
        {both.map((it) => (
          <Button
            key={it.number}
            icon={isDraft(it) ? "check" : undefined}
            onPress={() => onTake(it.weeks)}
          >
            {t(isDraft(it) ? "in_draft" : "take", { trial: titleOf(it) })}
          </Button>
        ))}
      </div>
      <DayChart days={replay.days} trial={titleOf(last)} />
    </>
  );
};
