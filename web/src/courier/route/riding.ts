/**
 * Sends the courier's position every 5 seconds during work. Without a network the positions are
 * stored, and sent together later.
 */

import { computed, effect, type ReadonlySignal, signal } from "@preact/signals";
import { CallError } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import { small } from "../../core/device/device.ts";
import type { PositionReport } from "../../core/schema.ts";
import { now } from "../../core/time/clock.ts";
import type { Place } from "../../map/projection.ts";
import { Track } from "./track.ts";

const EVERY_MS = 5_000;
/**
 * Time after a sent position in which an idle courier who stands still sends none. So every second
 * one is sent, and the city counts a position as fresh for 15 seconds.
 */
const STILL_PAUSE_MS = 7_000;
/** Distance within which such a courier stands still: about ten metres. */
const STILL_DEGREES = 1e-4;
/** Maximum age of a position that the phone may reuse, instead of measuring a new one. */
const FRESH_MS = 4_000;
const PATIENCE_MS = 4_500;
/** Time after which an open question for the permission counts as a refusal. */
const UNANSWERED_MS = 15_000;
/**
 * Browsers report no positions while a phone does not move. After this time the app asks for one.
 */
const CHECK_MS = 30_000;
/** Speed in metres per second below which the courier counts as standing. */
const STILL_MPS = 1;
const SEND_MS = 10_000;
/** Time without a position after which a problem is shown. */
const LOST_MS = 60_000;
/**
 * Accuracy in metres that is sufficient for finding couriers nearby. If it is worse, the phone
 * measures more exactly.
 */
const COARSE_M = 200;
const NAME = "track";

/** Reason why the server does not know the courier's position. */
export type Trouble = "denied" | "lost" | "outside";

type Fix = { place: Place; at: number; accuracy: number; isStill: boolean };
const fix = signal<Fix | undefined>();
const problem = signal<Trouble | undefined>();
const isCoarse = computed(() => (fix.value?.accuracy ?? 0) > COARSE_M);

/** Position that the server knows from another device of the courier, such as a tracker. */
const reported = signal<Place | undefined>();

/** Position of the courier. If this device has none in the city, it is the reported one. */
export const here: ReadonlySignal<Place | undefined> = computed(() => {
  const own = problem.value === "outside" ? undefined : fix.value?.place;
  return reported.value ?? own;
});
export const trouble: ReadonlySignal<Trouble | undefined> = computed(() =>
  reported.value ? undefined : problem.value,
);

/** Current position by this device. `undefined` if the last one may no longer be true. */
export const measured = (): Place | undefined => {
  const last = fix.peek();
  return last && (last.isStill || Date.now() - last.at <= EVERY_MS) ? last.place : undefined;
};

/** Asks the server for the position, as long as this device has none to send. */
const learnReported = async (signal: AbortSignal) => {
  const hasOwn = () => fix.peek() !== undefined && problem.peek() === undefined;
  const asked = { path: { id: "me" }, signal, within_ms: EVERY_MS };
  const known = hasOwn()
    ? undefined
    : await call("GET /v1/delivery/{id}", asked).catch(() => undefined);
  const isFresh = (known?.age_ms ?? Number.POSITIVE_INFINITY) < CHECK_MS;
  reported.value = (isFresh && !hasOwn() && known?.position) || undefined;
};

const found = ({ coords }: GeolocationPosition) => {
  // Positions are rounded to about a metre, to send less data.
  const round = (degrees: number) => Math.round(degrees * 1e5) / 1e5;
  const place = { lat: round(coords.latitude), lng: round(coords.longitude) };
  // The phone's clock is used, because the times of satellites can differ from it.
  const isStill = !document.hidden && (coords.speed ?? 0) < STILL_MPS;
  fix.value = { place, at: Date.now(), accuracy: coords.accuracy, isStill };
  if (problem.value !== "outside") problem.value = undefined;
};
const missed = ({ code, PERMISSION_DENIED, TIMEOUT }: GeolocationPositionError) => {
  const last = fix.peek();
  if (code === PERMISSION_DENIED) problem.value = "denied";
  // A phone that does not move sends no new positions, which is not a problem.
  else if (code === TIMEOUT && last?.isStill) return;
  else if (Date.now() - (last?.at ?? 0) > LOST_MS) problem.value = "lost";
  if (last) fix.value = { ...last, isStill: false };
};

const look = async (enableHighAccuracy: boolean): Promise<void> => {
  // The browser's own timeout does not run while it waits for the user's permission.
  const unanswered = setTimeout(() => {
    if (!(document.hidden || fix.peek())) problem.value = "denied";
  }, UNANSWERED_MS);
  await new Promise((resolve) => {
    const options = { enableHighAccuracy, maximumAge: FRESH_MS, timeout: PATIENCE_MS };
    navigator.geolocation.getCurrentPosition(
      (position) => resolve(found(position)),
      (error) => resolve(missed(error)),
      options,
    );
  });
  clearTimeout(unanswered);
};

/** Asks the user for permission to read the position, before a shift begins. */
export const askForPlace = (): Promise<void> => look(false);

/**
 * Sends positions until `signal` ends it. While the courier has no food, the phone measures less
 * exactly, because satellite positioning uses much of the battery.
 */
export const ride = (isCarrying: ReadonlySignal<boolean>, signal: AbortSignal) => {
  const track = new Track(small.read<PositionReport[]>(NAME));
  small.forget(NAME);
  let isSending = false;
  let checked = 0;
  let sent: { point: Place; at: number } | undefined;
  const tell = async () => {
    const isOld = (than: number) => Date.now() - (fix.peek()?.at ?? 0) > than;
    if (isOld(CHECK_MS) && Date.now() - checked > CHECK_MS) {
      checked = Date.now();
      await look(isExact.peek());
    }
    void learnReported(signal);
    const point = measured();
    if (!point || signal.aborted) return;
    const movedDegrees = sent && Math.hypot(sent.point.lat - point.lat, sent.point.lng - point.lng);
    const isResting = !isCarrying.peek() && (movedDegrees ?? 1) < STILL_DEGREES;
    if (isResting && sent && Date.now() - sent.at < STILL_PAUSE_MS) return;
    const at = Date.now();
    track.add({ point, occurred_at: new Date(now()).toISOString() });
    if (isSending) return;
    isSending = true;
    await send(track, signal);
    sent = track.points.length === 0 ? { point, at } : undefined;
    isSending = false;
  };
  const keep = () => {
    if (document.hidden && track.points.length > 0) small.write(NAME, track.points);
    else small.forget(NAME);
  };
  const isExact = computed(() => isCarrying.value || isCoarse.value);
  const end = effect(() => {
    const options = { enableHighAccuracy: isExact.value, maximumAge: FRESH_MS };
    const watch = navigator.geolocation.watchPosition(found, missed, options);
    return () => navigator.geolocation.clearWatch(watch);
  });
  const timer = setInterval(tell, EVERY_MS);
  void tell();
  // A hidden page gets no positions, so their absence does not show that the courier stands still.
  const doubt = () => {
    const last = fix.peek();
    if (!document.hidden) void look(isExact.peek());
    else if (last) fix.value = { ...last, isStill: false };
  };
  document.addEventListener("visibilitychange", keep, { signal });
  document.addEventListener("visibilitychange", doubt, { signal });
  signal.addEventListener("abort", () => {
    clearInterval(timer);
    reported.value = undefined;
    // Nor are there positions between two shifts.
    const last = fix.peek();
    if (last) fix.value = { ...last, isStill: false };
    end();
  });
};

const send = async (track: Track, signal: AbortSignal) => {
  const positions = track.points;
  const isNow = ({ occurred_at }: PositionReport) =>
    now() - Date.parse(occurred_at ?? "") < EVERY_MS;
  // A position that is sent at once needs no time of its own.
  const isOne = positions.length === 1 && positions.every(isNow);
  const body = { positions: isOne ? positions.map(({ point }) => ({ point })) : positions };
  try {
    const asked = { path: { id: "me" }, body, signal, within_ms: SEND_MS };
    await call("POST /v1/delivery/{id}/positions", asked);
    problem.value = undefined;
  } catch (error) {
    const isRefused = error instanceof CallError && error.failure.kind === "refused";
    if (!isRefused || error.failure.problem.status === 401) return;
    if (error.code === "field_invalid") problem.value = "outside";
  }
  track.forget(positions);
};
