/** Follows a courier along a route: the next turn, the words for it, and whether they left it. */

import type { Directions, NavLine } from "../../core/schema.ts";
import { metresBetween, type Place, spotOf } from "../../map/projection.ts";

export type Turn = {
  /** Distance from the start of the leg, in metres. */
  at_m: number;
  instruction: string;
  type: string;
  modifier?: string | null;
  /** Sentences to speak, each from a distance before the turn. The earliest comes first. */
  calls: { before_m: number; text: string }[];
};

/** Way from one stop to the next. Without a map of roads it is straight and has no turns. */
export type Leg = { line: Place[]; turns: Turn[] };

export type Progress = {
  /** Distance from the start of the leg, in metres. */
  along_m: number;
  furthest_m: number;
  left_m: number;
  /** Number of positions in a row that were not on the route. */
  misses: number;
  isOff: boolean;
  /** Part of the line that is still ahead. */
  rest: Place[];
  turn?: Turn;
};

/** Distance from the line, or back along it, from which a position is not on the route. */
const OFF_M = 40;
/** Number of such positions in a row that mean a detour. Fewer may be errors of measurement. */
const MISSES = 3;
/** Distance from the line that no error of measurement explains. */
const FAR_M = 150;
/** Most metres by which the street near the last position is preferred to another part. */
const STAY_M = 30;

const lengthOf = (line: Place[]): number =>
  line.reduce((sum, place, at) => sum + metresBetween(line[at - 1] ?? place, place), 0);

/**
 * Converts directions through `points` to one leg for each point after the first. Each line goes
 * from point to point, because doors and restaurants lie beside the road.
 */
export const legsOf = ({ source, routes }: Directions, points: Place[]): Leg[] =>
  points.slice(1).map((to, index) => {
    const steps = source === "roads" ? (routes[0]?.legs[index]?.steps ?? []) : [];
    const line = [points[index] ?? to];
    const turns: Turn[] = [];
    for (const [at, { geometry, maneuver }] of steps.entries()) {
      const places = placesOf(geometry);
      line.push(...places.slice(0, 1));
      // A step has the sentences for the turn at its end.
      const calls = steps[at - 1]?.voiceInstructions
        .map((it) => ({ before_m: it.distanceAlongGeometry, text: it.announcement }))
        .sort((a, b) => b.before_m - a.before_m);
      const { instruction, type, modifier } = maneuver;
      if (calls) turns.push({ at_m: lengthOf(line), instruction, type, modifier, calls });
      line.push(...places.slice(1));
    }
    return { line: [...line, to], turns };
  });

/** Reads a line in GeoJSON. The app never asks for encoded ones. */
const placesOf = (line: NavLine): Place[] =>
  typeof line === "string" ? [] : line.coordinates.map(([lng = 0, lat = 0]) => ({ lat, lng }));

/** Finds the position on the line from `a` to `b` that is nearest to `place`. */
const nearestOn = (a: Place, b: Place, place: Place): Place => {
  const [[ax, ay], [bx, by], [x, y]] = [spotOf(a), spotOf(b), spotOf(place)];
  const square = (bx - ax) ** 2 + (by - ay) ** 2;
  const along = square === 0 ? 0 : ((x - ax) * (bx - ax) + (y - ay) * (by - ay)) / square;
  const share = Math.min(1, Math.max(0, along));
  return { lat: a.lat + (b.lat - a.lat) * share, lng: a.lng + (b.lng - a.lng) * share };
};

/** Places a new position on a leg. `before` is the result for the last one on the same leg. */
export const progressOn = ({ line, turns }: Leg, here: Place, before?: Progress): Progress => {
  let best = { cost: Number.POSITIVE_INFINITY, off_m: 0, along_m: 0, on: here, index: 0 };
  let length_m = 0;
  for (const [index, to] of line.entries()) {
    const from = line[index - 1] ?? to;
    const on = nearestOn(from, to, here);
    const [off_m, along_m] = [metresBetween(on, here), length_m + metresBetween(from, on)];
    // A route can pass the same place twice, as before and after a U-turn.
    const jump_m = Math.abs(along_m - (before?.along_m ?? 0));
    const cost = off_m + Math.min(jump_m / 10, STAY_M);
    if (cost < best.cost) best = { cost, off_m, along_m, on, index };
    length_m += metresBetween(from, to);
  }
  const { off_m, along_m, on, index } = best;
  const furthest_m = Math.max(before?.furthest_m ?? 0, off_m > OFF_M ? 0 : along_m);
  const isMiss = off_m > OFF_M || along_m < furthest_m - OFF_M;
  const misses = isMiss ? (before?.misses ?? 0) + 1 : 0;
  return {
    along_m,
    furthest_m,
    left_m: length_m - along_m,
    misses,
    isOff: misses >= MISSES || off_m > FAR_M,
    rest: [on, ...line.slice(index)],
    turn: turns.find(({ at_m }) => at_m > along_m) ?? turns.at(-1),
  };
};

/** Distance to the next turn in metres. */
export const metresToTurn = ({ turn, along_m }: Progress): number =>
  Math.max(0, (turn?.at_m ?? 0) - along_m);

/** Tolerance for the lengths of steps, which the server and the app round differently. */
const EARLY_M = 5;

/** Sentence that fits the distance to the next turn. `undefined` beside the route. */
export const callOf = (progress: Progress): Turn["calls"][number] | undefined => {
  if (progress.misses > 0) return undefined;
  const metres = metresToTurn(progress);
  return progress.turn?.calls.findLast(({ before_m }) => metres <= before_m + EARLY_M);
};
