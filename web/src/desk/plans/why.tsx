/** Reasons for which a courier got a delivery, with the other couriers who were compared. */

import { answer } from "../../core/api/nodes.ts";
import { contentOf } from "../../core/api/store.ts";
import { countdown, distance, time } from "../../core/format.ts";
import type { CourierCandidate, CourierReasons, UnfitCourier } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-plans/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { v } from "../../core/texts/vehicles/index.ts";
import { Shown } from "../../screens/shown.tsx";
import { Badge } from "../../ui/badge.tsx";
import { Fold } from "../../ui/layout/fold.tsx";
import { pageOf } from "../pages.ts";
import { useNow } from "../parts/clock.ts";
import { useTold } from "../parts/live.ts";
import { courierName } from "./courier-name.ts";
import "./plans.css";

/** Time between two requests while nobody was asked, because plans change without an event. */
const LOOK_MS = 15_000;

export const Why = ({ deliveryId: id }: { deliveryId: string }) => {
  const name = `why/${id}`;
  const read = () => answer("GET /v1/admin/delivery/{id}/why", { path: { id } });
  const reasons = contentOf<CourierReasons>(name);
  useTold({ id }, () => reasons.refresh(read));
  useNow(LOOK_MS, () => reasons.value?.state === "unassigned" && reasons.load(read));
  return (
    <section class="card folds why">
      <Fold icon="bike" title={t("why")} opens={reasons.value?.state === "unassigned"}>
        <Shown<CourierReasons> name={name} read={read}>
          {(of) => <Reasons of={of} />}
        </Shown>
      </Fold>
    </section>
  );
};

const SOURCES = ["offer", "join", "swap", "plan"] as const;
/** Explanations for a missing comparison, by the state of the delivery. */
const WITHOUT: Record<string, "not_asked" | "not_planned"> = {
  waiting: "not_asked",
  unassigned: "not_planned",
};

export const Reasons = ({ of }: { of: CourierReasons }) => {
  const { source, at, state, size, unfit = [] } = of;
  // A courier is listed once. The one whom the plan has chosen may have no room yet.
  const others = unfit.filter((one) => one.courier_id !== of.courier_id);
  const candidates = of.candidates.filter(
    ({ courier_id: id }) => !others.some((one) => one.courier_id === id),
  );
  const known = SOURCES.find((one) => one === source);
  return (
    <div class="stack">
      {(known || state !== "unassigned" || others.length === 0) && (
        <p>
          {known && at ? t(`from_${known}`, { time: time(at) }) : t(WITHOUT[state] ?? "no_reasons")}
        </p>
      )}
      {size && <p class="strong">{v("size", { portions: v("portions", { count: size }) })}</p>}
      {candidates.length + others.length > 0 && (
        <ol>
          {candidates.map((candidate) => (
            <Candidate key={candidate.courier_id} of={candidate} />
          ))}
          {others.map((one) => (
            <Unfit key={one.courier_id} of={one} />
          ))}
        </ol>
      )}
    </div>
  );
};

const Unfit = ({ of: { courier_id, vehicle, reason, limits } }: { of: UnfitCourier }) => (
  <li>
    <p class="side wrap">
      <a class="grow strong" href={pageOf(courier_id)}>
        {courierName(courier_id)}
      </a>
      <span>{say("vehicle", vehicle)}</span>
    </p>
    <p class="soft">
      {v.find(reason)}{" "}
      {reason === "too_far"
        ? v("range", {
            kitchen: distance(limits.to_restaurant_m),
            door: distance(limits.to_door_m),
          })
        : v("load", { count: limits.orders, portions: v("portions", { count: limits.portions }) })}
    </p>
  </li>
);

const Candidate = ({ of }: { of: CourierCandidate }) => {
  const { courier_id, door_at, verdict, dearer_by_s: seconds } = of;
  const reason =
    verdict === "dearer"
      ? t("verdict_dearer", { time: `${countdown(seconds ?? 0)}\u00a0min` })
      : (t.find(`verdict_${verdict}`) ?? verdict);
  return (
    <li>
      <p class="side wrap">
        <a class="grow strong" href={pageOf(courier_id)}>
          {courierName(courier_id)}
        </a>
        <span class="number">{t("at_door", { time: time(door_at) })}</span>
      </p>
      {verdict === "chosen" ? (
        <Badge kind="good" icon="check">
          {reason}
        </Badge>
      ) : (
        <p class="soft">{reason}</p>
      )}
    </li>
  );
};
