/** Page with the coming hours: orders expected, couriers needed and there, and whom to call. */

import { useSignal } from "@preact/signals";
import { answer } from "../../core/api/nodes.ts";
import { contentOf } from "../../core/api/store.ts";
import { day, minutes, time } from "../../core/format.ts";
import type { ComingHour, ComingHours, CourierShifts } from "../../core/schema.ts";
import { t as desk } from "../../core/texts/desk/index.ts";
import { t } from "../../core/texts/desk-hours/index.ts";
import { HOUR_MS, iso } from "../../core/time/shifts.ts";
import { period } from "../../screens/shift-times.tsx";
import { Shown } from "../../screens/shown.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Icon } from "../../ui/icon.tsx";
import { pages } from "../pages.ts";
import { useNow } from "../parts/clock.ts";
import { useTold } from "../parts/live.ts";
import { Parts } from "../parts/parts.tsx";
import { PlansPage } from "../plans/page.tsx";
import { Chart } from "./chart.tsx";
import { CourierCard } from "./couriers.tsx";
import { type Gap, gapsOf, missingIn } from "./gaps.ts";
import "./hours.css";

const LOOK_MS = 30_000;
const PERIODS = [12, 24, 48];
/** Longest shift that is suggested for a gap. */
const SHIFT_MS = 6 * HOUR_MS;
const NAME = "couriers/hours";

/** Tabs with the planned stops and the coming hours. */
export const PlanTabs = ({ open }: { open: "plans" | "hours" }) => {
  const parts = [
    { name: "plans", text: t("stops"), href: pages.to("plans") },
    { name: "hours", text: t("hours"), href: pages.to("hours") },
  ];
  return (
    <Parts label={desk("plans")} parts={parts} open={open}>
      {open === "hours" ? <HoursPage /> : <PlansPage />}
    </Parts>
  );
};

const read = () => answer("GET /v1/admin/coming-hours", { query: { hours: Math.max(...PERIODS) } });
const load = () => contentOf<ComingHours>(NAME).refresh(read);

const HoursPage = () => {
  useTold({ types: ["courier."] }, load);
  useNow(LOOK_MS, load);
  return (
    <Shown<ComingHours> name={NAME} read={read}>
      {(coming) => <HoursView of={coming} />}
    </Shown>
  );
};

const gapText = (gap: Gap) => {
  const { from, until, missing } = gap;
  const isLong = Date.parse(until) - Date.parse(from) > 12 * HOUR_MS;
  const when = isLong
    ? [from, until].map((at) => `${day(at)}, ${time(at)}`).join(" – ")
    : period(gap);
  return t("gap", { when, count: missing });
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

export const HoursView = ({ of }: { of: ComingHours }) => {
  const shown = useSignal(`${PERIODS[0]}`);
  const hours = of.hours.slice(0, Number(shown.value));
  const gaps = gapsOf(hours);
  const bases = [...new Set(hours.map(({ basis }) => t.find(`basis_${basis}`)))];
  const pace = t(of.deliveries_measured > 0 ? "measured" : "assumed", {
    time: minutes(of.delivery_minutes),
  });
  const suggested = gaps[0] ?? gapsOf(of.hours.filter((hour) => hour.shop_deliveries))[0];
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
        <OneOf
          chips
          bare
          label={t("period")}
          value={shown.value}
          options={PERIODS.map((count) => ({
            value: `${count}`,
            text: t("next_hours", { count }),
          }))}
          onChange={(value) => {
            shown.value = value;
          }}
        />
        {gaps.map((gap) => (
          <p key={gap.from} class="side staffing lacking">
            <Icon name="alert" />
            <b>{gapText(gap)}</b>
          </p>
        ))}
        {gaps.length === 0 && hours.some((hour) => hour.couriers_needed > 0) && (
          <p class="side staffing">
            <Icon name="check" />
            <b>{t("no_gap")}</b>
          </p>
        )}
        <BookedWork hours={of.hours.filter((hour) => hour.shop_deliveries)} />
        <Chart hours={hours} />
        <p class="soft small">{[...bases, pace, t("counting")].join(" ")}</p>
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
