/** Page with the week's rota and the next hours: couriers needed and there, and whom to call. */

import { useSignal } from "@preact/signals";
import { answer } from "../../core/api/nodes.ts";
import { contentOf } from "../../core/api/store.ts";
import { day, minutes, time } from "../../core/format.ts";
import type { CityRota, ComingHour, ComingHours, CourierShifts } from "../../core/schema.ts";
import { t as desk } from "../../core/texts/desk/index.ts";
import { t } from "../../core/texts/desk-hours/index.ts";
import { problem } from "../../core/texts/problems/index.ts";
import { HOUR_MS, iso } from "../../core/time/shifts.ts";
import { Shown } from "../../screens/shown.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Icon } from "../../ui/icon.tsx";
import { pages } from "../pages.ts";
import { useNow } from "../parts/clock.ts";
import { useTold } from "../parts/live.ts";
import { Parts } from "../parts/parts.tsx";
import { PlansPage } from "../plans/page.tsx";
import { may } from "../rights.ts";
import { WorkedPage } from "../worked/page.tsx";
import { Chart } from "./chart.tsx";
import { CourierCard } from "./couriers.tsx";
import { DAYS_AHEAD } from "./draft.ts";
import { type Gap, gapsOf, missingIn } from "./gaps.ts";
import { Gaps } from "./grid.tsx";
import { WeekView } from "./week.tsx";
import "./hours.css";

const LOOK_MS = 30_000;
const PERIODS = [12, 24, 48];
/** Longest shift that is suggested for a gap. */
const SHIFT_MS = 6 * HOUR_MS;
const NAME = "couriers/hours";
const ROTA = "couriers/rota";

const TABS = { plans: "stops", hours: "rota", worked: "worked" } as const;

/** Tabs with the planned stops, the rota, and the hours that were worked. */
export const PlanTabs = ({ open }: { open: keyof typeof TABS }) => {
  const parts = (["plans", "hours", "worked"] as const)
    .filter((name) => name !== "worked" || may("operator"))
    .map((name) => ({ name, text: t(TABS[name]), href: pages.to(name) }));
  const worked = may("operator") ? <WorkedPage /> : <p>{problem("forbidden")}</p>;
  return (
    <Parts label={desk("plans")} parts={parts} open={open}>
      {{ plans: <PlansPage />, hours: <HoursPage />, worked }[open]}
    </Parts>
  );
};

const read = () => answer("GET /v1/admin/coming-hours", { query: { hours: DAYS_AHEAD * 24 } });
const readRota = () => answer("GET /v1/admin/rota");
const load = () =>
  Promise.all([
    contentOf<ComingHours>(NAME).refresh(read),
    contentOf<CityRota>(ROTA).refresh(readRota),
  ]);

const HoursPage = () => {
  useTold({ types: ["courier."] }, load);
  useNow(LOOK_MS, load);
  return (
    <Shown<ComingHours> name={NAME} read={read}>
      {(coming) => <HoursView of={coming} first={pages.now.value.query.get("next")} />}
    </Shown>
  );
};

const shiftFor = ({ from, until }: Gap) => ({
  from,
  until: iso(Math.min(Date.parse(until), Date.parse(from) + SHIFT_MS)),
});

/** Shows the deliveries that shops have booked for two days, beside the couriers on shift. */
const BookedWork = ({ hours }: { hours: ComingHour[] }) => (
  <>
    {hours.length > 0 && <h2>{t("booked")}</h2>}
    {hours.map((hour) => (
      <p key={hour.from} class={missingIn(hour) ? "side staffing lacking" : "side staffing"}>
        <Icon name={missingIn(hour) ? "alert" : "check"} />
        <span>
          <b>
            {day(hour.from)}, {time(hour.from)}:{" "}
            {t("booked_hour", { count: hour.shop_deliveries ?? 0 })}
          </b>
          {" · "}
          {t("booked_couriers", { there: hour.couriers_there, needed: hour.couriers_needed })}
        </span>
      </p>
    ))}
  </>
);

/** Shows the week, or the number of next hours that `first` names. */
export const HoursView = ({ of, first }: { of: ComingHours; first?: string | null }) => {
  const shown = useSignal(PERIODS.find((count) => count === Number(first)) ?? 0);
  const hours = shown.value ? of.hours.slice(0, shown.value) : of.hours;
  const bases = [...new Set(hours.map(({ basis }) => t.find(`basis_${basis}`)))];
  const pace = t(of.deliveries_measured > 0 ? "measured" : "assumed", {
    time: minutes(of.delivery_minutes),
  });
  return (
    <div class="stack">
      <OneOf
        chips
        bare
        label={t("period")}
        value={`${shown.value}`}
        options={[0, ...PERIODS].map((count) => ({
          value: `${count}`,
          text: count ? t("next_hours", { count }) : t("week"),
        }))}
        onChange={(value) => {
          shown.value = Number(value);
        }}
      />
      {/* The week stays, so that its draft and trials do. */}
      <div hidden={shown.value > 0}>
        <Shown<CityRota> name={ROTA} read={readRota}>
          {(rota) => <WeekView rota={rota} coming={of} reload={load} />}
        </Shown>
      </div>
      {shown.value > 0 && <NextHours of={of} hours={hours} />}
      <p class="soft small">{[...bases, pace, t("counting")].join(" ")}</p>
    </div>
  );
};

const NextHours = ({ of, hours }: { of: ComingHours; hours: ComingHour[] }) => {
  const booked = of.hours.slice(0, Math.max(...PERIODS)).filter((hour) => hour.shop_deliveries);
  const suggested = gapsOf(hours)[0] ?? gapsOf(booked)[0];
  const isAway = ({ state }: CourierShifts) => state === "off" || state === "absent";
  const cards = (couriers: CourierShifts[], nobody: string) =>
    couriers.length === 0 ? (
      <p class="soft">{nobody}</p>
    ) : (
      couriers.map((it) => (
        <CourierCard
          key={it.courier_id}
          of={it}
          suggested={suggested && shiftFor(suggested)}
          onSaved={load}
        />
      ))
    );
  return (
    <div class="coming-hours">
      <section class="stack">
        <Gaps hours={hours} />
        <BookedWork hours={booked} />
        <Chart hours={hours} />
      </section>
      <section class="stack">
        <h2>{t("who_works")}</h2>
        {cards(
          of.couriers.filter((it) => !isAway(it)),
          t("nobody_works"),
        )}
        <h2>{t("whom_to_call")}</h2>
        {cards(of.couriers.filter(isAway), t("nobody_to_call"))}
        {of.more_couriers > 0 && (
          <a href={pages.to("list", { part: "couriers" })}>
            {t("more", { count: of.more_couriers })}
          </a>
        )}
      </section>
    </div>
  );
};
