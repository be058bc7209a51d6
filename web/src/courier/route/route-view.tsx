/** Parts of a page that show the route: the map, the next turn, and the stops after this one. */

import { distance, time } from "../../core/format.ts";
import { t } from "../../core/texts/courier/index.ts";
import { metresBetween, type Place } from "../../map/projection.ts";
import { Button } from "../../ui/forms/button.tsx";
import { MapView, type Pin } from "../../ui/map-view.tsx";
import { type PinnedStop, stopPins } from "../../ui/stop-pins.ts";
import { metresToTurn, type Turn } from "./guidance.ts";
import type { Visit } from "./itinerary.ts";
import "./route-view.css";
import type { Task } from "../delivery/task.ts";
import { canSpeak, chooseVoice, isSpeaking } from "./voice.ts";

type WayMap = { label: string; stops: PinnedStop[]; here?: Place; line?: Place[] };

/**
 * Map with the courier and the next stops. The lower edge is covered by a panel, so the stops are
 * shown above it.
 */
export const WayMap = ({ label, stops, here, line = [] }: WayMap) => {
  const pins: Pin[] = stopPins(stops);
  if (here)
    pins.push({ name: "me", at: here, label: t("you_are_here"), icon: "bike", kind: "warm" });
  const fit = [...pins.map(({ at }) => at), ...line];
  return <MapView label={label} pins={pins} line={line} fit={fit} room={ROOM} />;
};
const ROOM = { top: 28, right: 40, bottom: 76, left: 40 };

const visitText = ({ kind, number }: Visit) => t(`visit_${kind}`, { number });

/** Map with the route through all stops. */
export const RouteMap = ({ label, task: { guide, here } }: { label: string; task: Task }) => {
  const stops = (guide?.visits ?? []).map((visit) => ({
    point: visit.point,
    label: visitText(visit),
    isDoor: visit.kind === "drop",
  }));
  return <WayMap label={label} stops={stops} here={here} line={guide?.line} />;
};

/** Distance to the next stop in metres: along the route, or else as a straight line. */
export const metresTo = (stop: { point: Place } | undefined, { guide, here }: Task) =>
  guide?.progress && !guide.progress.isOff
    ? guide.progress.left_m
    : here && stop && metresBetween(here, stop.point);

/** Arrows for turns to the right. Those to the left are their mirror images. */
const ARROWS = {
  straight: "M12 21V4M6.500 9.500 12 4l5.500 5.500",
  slight: "M8 21v-8l9-9M10 4h7v7",
  turn: "M6 21v-9a3 3 0 0 1 3-3h11M15 4l5 5-5 5",
  sharp: "M6 21V4l12 12M18 9v7h-7",
  uturn: "M17 21V9a5 5 0 0 0-10 0v8M3 13l4 4 4-4",
  roundabout: "M12 22v-5a4.500 4.500 0 1 0-.010 0M15.200 9.300 20 4.500M15.500 4h5v5",
  arrive: "M6 21V4h12l-3 4 3 4H6",
};

const arrowOf = ({ type, modifier }: Turn): string => {
  if (type === "arrive" || type === "roundabout") return ARROWS[type];
  const [word = "straight"] = modifier?.split(" ") ?? [];
  return ARROWS[word as keyof typeof ARROWS] ?? ARROWS.turn;
};

const Arrow = ({ turn }: { turn: Turn }) => {
  const isMirrored = turn.type !== "roundabout" && turn.modifier?.endsWith("left");
  return (
    <svg class={isMirrored ? "icon mirrored" : "icon"} viewBox="0 0 24 24" aria-hidden="true">
      <path d={arrowOf(turn)} />
    </svg>
  );
};

/**
 * Next turn with its distance, and the switch for the voice. Screen readers read each turn once,
 * unless the app speaks itself.
 */
export const NextTurn = ({ task: { guide, here } }: { task: Task }) => {
  const progress = guide?.progress;
  if (!progress?.turn) return here ? <p class="soft small">{t("straight_line")}</p> : null;
  const { turn, isOff } = progress;
  return (
    <section class={isOff ? "next-turn off" : "next-turn"} aria-label={t("next_turn")}>
      {!isOff && <Arrow turn={turn} />}
      <p class="grow">
        {!isOff && <b class="number">{distance(metresToTurn(progress))}</b>}
        <span aria-live={isSpeaking.value ? "off" : "polite"}>
          {isOff ? t("off_route") : <bdi>{turn.instruction}</bdi>}
        </span>
      </p>
      {canSpeak() && (
        <Button
          icon="sound"
          label={t("speak_turns")}
          pressed={isSpeaking.value}
          onPress={() => chooseVoice(!isSpeaking.value)}
        />
      )}
    </section>
  );
};

/** Stops after the next one, with the numbers of their pins. Only shown with several deliveries. */
export const LaterStops = ({ task: { guide, delivery } }: { task: Task }) => {
  const [, ...later] = guide?.visits ?? [];
  if (later.every(({ order_id }) => order_id === delivery.order_id)) return null;
  return (
    <ol class="later-stops" aria-label={t("later_stops")} start={2}>
      {later.map((visit, at) => (
        <li key={`${visit.key} ${visit.kind}`} class="side">
          <b class="mark number">{at + 2}</b>
          <span class="grow">
            <b>{visitText(visit)}</b> <bdi class="soft">{visit.label}</bdi>
          </span>
          {visit.at && <span class="number">{time(visit.at)}</span>}
        </li>
      ))}
    </ol>
  );
};
