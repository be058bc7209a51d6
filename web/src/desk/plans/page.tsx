/** Page with the next stops of all couriers, as the leader plans them. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { call } from "../../core/api/nodes.ts";
import { ago, time } from "../../core/format.ts";
import type { CourierPlan, PlanStop, Plans, Point, Vehicle } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-plans/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { MapView, type Pin } from "../../ui/map-view.tsx";
import { stopPins } from "../../ui/stop-pins.ts";
import { pageOf, pages } from "../pages.ts";
import { useNow } from "../parts/clock.ts";
import { Listed, type Nothing } from "../parts/listed.tsx";
import { useTold } from "../parts/live.ts";
import { PAGE, useRows } from "../parts/rows.ts";
import { ServerText } from "../parts/server-text.tsx";
import { nameOf, useRestaurants } from "../people/restaurants.ts";
import { courierName } from "./courier-name.ts";
import "./plans.css";

/** Time between two requests. Plans change without an event as long as nobody is asked. */
const LOOK_MS = 8_000;

type Summary = Pick<Plans, "available" | "note" | "planned_at" | "unplanned">;

export const PlansPage = () => {
  const summary = useSignal<Summary | undefined>();
  const rows = useRows("plans", async (cursor) => {
    const page = await call("GET /v1/admin/plans", { query: { limit: PAGE, cursor } });
    summary.value = page;
    return page;
  });
  useRestaurants();
  const load = () => (rows.isLoading.peek() ? undefined : rows.again());
  useTold({ types: ["delivery.", "offer."] }, load);
  useNow(LOOK_MS, load);
  const { available = true, note, planned_at, unplanned = [] } = summary.value ?? {};
  const empty: Nothing = available
    ? { icon: "map", title: t("no_plans"), text: t("no_plans_detail") }
    : { icon: "alert", title: t("unavailable"), action: <ServerText of={[note]} /> };
  return (
    <div class="stack">
      <p class="side wrap">
        {planned_at && <span class="soft">{t("planned_ago", { ago: ago(planned_at) })}</span>}
        {unplanned.length > 0 && (
          <a href={pages.to("orders")}>{t("unplanned", { count: unplanned.length })}</a>
        )}
      </p>
      <Listed of={rows} empty={empty}>
        {(plans) => <PlansView plans={plans} />}
      </Listed>
    </div>
  );
};

const stopText = ({ kind, number }: PlanStop) => t(`stop_${kind}`, { number });

/** List of the plans, beside a map with the stops of the selected one. */
export const PlansView = ({ plans }: { plans: CourierPlan[] }) => {
  const chosen = useSignal<string | undefined>();
  const shown = plans.find(({ courier_id }) => courier_id === chosen.value) ?? plans[0];
  return (
    <div class="plans">
      {shown && <PlanMap key={shown.courier_id} plan={shown} />}
      <div class="stack">
        {plans.map((plan) => (
          <PlanCard
            key={plan.courier_id}
            plan={plan}
            isShown={plan === shown}
            onShow={() => {
              chosen.value = plan.courier_id;
            }}
          />
        ))}
      </div>
    </div>
  );
};

/** Follows the roads through some points. Without roads, the points themselves are returned. */
const useRoads = (points: Point[], vehicle: Vehicle): Point[] => {
  const found = useSignal<Point[] | undefined>();
  const coordinates = points.map(({ lat, lng }) => `${lng},${lat}`).join(";");
  useEffect(() => {
    const end = new AbortController();
    const asked = {
      path: { vehicle, coordinates },
      query: { geometries: "geojson", overview: "full" },
      signal: end.signal,
    } as const;
    const route =
      points.length > 1
        ? call("GET /v1/nav/route/{vehicle}/{coordinates}", asked)
        : Promise.resolve(undefined);
    void route
      .catch(() => undefined)
      .then((it) => {
        const shape = it?.routes[0]?.geometry;
        if (!end.signal.aborted)
          found.value =
            typeof shape === "object"
              ? shape?.coordinates.map(([lng = 0, lat = 0]) => ({ lat, lng }))
              : undefined;
      });
    return () => end.abort();
  }, [coordinates]);
  return found.value ?? points;
};

const PlanMap = ({
  plan: { courier_id, vehicle, position, stops, wait_at },
}: {
  plan: CourierPlan;
}) => {
  const name = courierName(courier_id);
  const pins: Pin[] = stopPins(
    stops.map((stop) => ({
      point: stop.point,
      label: stopText(stop),
      isDoor: stop.kind === "drop",
    })),
  );
  if (wait_at) pins.push({ name: "wait", at: wait_at.point, label: wait_at.label, icon: "clock" });
  if (position) pins.push({ name: "me", at: position, label: name, icon: "bike", kind: "warm" });
  const line = [position ?? [], stops.map(({ point }) => point), wait_at?.point ?? []].flat();
  return <MapView label={t("map_of_plan", { name })} pins={pins} line={useRoads(line, vehicle)} />;
};

const COMMITMENTS = { accepted: "good", offered: "warm", planned: "plain" } as const;

type PlanCard = { plan: CourierPlan; isShown: boolean; onShow: () => void };

const PlanCard = ({ plan: { courier_id, vehicle, stops, wait_at }, isShown, onShow }: PlanCard) => {
  const name = courierName(courier_id);
  return (
    <article class="card stack">
      <header class="side">
        <h2>
          <a href={pageOf(courier_id)}>{name}</a>
        </h2>
        <span class="grow soft">{say("vehicle", vehicle)}</span>
        <Button icon="map" label={t("show_plan", { name })} pressed={isShown} onPress={onShow} />
      </header>
      {stops.length > 0 && (
        <ol>
          {stops.map((stop, at) => (
            <li key={`${stop.delivery_id} ${stop.kind}`} class="side">
              <span class="number soft">{at + 1}</span>
              <b class="number">{time(stop.at)}</b>
              <span class="grow">
                <a href={pageOf(stop.order_id)}>{stopText(stop)}</a>{" "}
                {stop.kind === "pickup" && <bdi class="soft">{nameOf(stop.restaurant_id)}</bdi>}
              </span>
              <Badge kind={COMMITMENTS[stop.commitment as keyof typeof COMMITMENTS]}>
                {t.find(`is_${stop.commitment}`) ?? stop.commitment}
              </Badge>
            </li>
          ))}
        </ol>
      )}
      {wait_at && (
        <p>
          {t.parts("waits_at", { name: <bdi>{wait_at.label}</bdi>, time: time(wait_at.until) })}
        </p>
      )}
    </article>
  );
};
