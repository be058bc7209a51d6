/**
 * Route through the courier's stops. It is stored on the phone, so it goes on without a network,
 * and is replaced when the stops change or the courier leaves it.
 */

import { computed, effect, type ReadonlySignal, signal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { type Content, contentOf, contentRevision } from "../../core/api/store.ts";
import { language } from "../../core/language.ts";
import type { CourierRoute, PlanStop } from "../../core/schema.ts";
import { t } from "../../core/texts/courier/index.ts";
import type { Place } from "../../map/projection.ts";
import { memoryOf } from "../work/memory.ts";
import { isAtStop } from "../work/steps.ts";
import { assigned, during, isCarrying, work } from "../work/work.ts";
import { callOf, type Leg, legsOf, type Progress, progressOn } from "./guidance.ts";
import { type Itinerary, itineraryOf, keyOf, type Visit } from "./itinerary.ts";
import { here } from "./riding.ts";
import { isSpeaking, speak } from "./voice.ts";

/** Minimum time between two routes to the same stops. */
const AGAIN_MS = 5_000;
/** Pause after a request has failed. */
const RETRY_MS = 20_000;
/** Age at which the plan is loaded again, because its times and its order change. */
const PLAN_MS = 60_000;

/** Legs in one language, each with the key of the stop to which it leads. */
type Route = { keys: string[]; legs: Leg[]; language: string };

/** Route as the pages show it. */
export type Guide = {
  visits: Visit[];
  /** Line from the courier through all stops. It is straight where no route is known. */
  line: Place[];
  /** Position on the way to the first stop. `undefined` without directions along roads. */
  progress?: Progress;
};

const stored = <T>(name: string): T | undefined =>
  contentRevision.value >= 0 ? contentOf<T>(name).value : undefined;
const plan = (): Content<PlanStop[]> => contentOf("plan");
const route = (): Content<Route> => contentOf("route");

const chosen = signal<string | undefined>();

export const itinerary: ReadonlySignal<Itinerary> = computed(() =>
  itineraryOf({
    deliveries: work.value?.deliveries ?? [],
    plan: stored<PlanStop[]>("plan") ?? [],
    here: here.value,
    chosen: chosen.value,
    kitchenOf: (order_id) => memoryOf(order_id).kitchen,
  }),
);

/** Puts the next stop of this order first. After that stop the plan applies again. */
export const choose = (order_id: string) => {
  chosen.value = itinerary.peek().visits.find((visit) => visit.order_id === order_id)?.key;
};

/** Legs of the stored route that lead through the next stops, as far as their order agrees. */
const legs = computed((): Leg[] => {
  const { keys = [], legs: all = [] } = stored<Route>("route") ?? {};
  const { visits } = itinerary.value;
  const from = keys.indexOf(visits[0]?.key ?? "");
  if (from < 0) return [];
  const other = visits.findIndex(({ key }, at) => key !== keys[from + at]);
  return all.slice(from, from + (other < 0 ? visits.length : other));
});
const leg = computed(() => legs.value[0]);
const isRiding = computed(() => {
  const { next } = itinerary.value;
  return next !== undefined && !isAtStop(next);
});

const progress = signal<Progress | undefined>();

export const guide: ReadonlySignal<Guide> = computed(() => {
  const [{ visits }, [first, ...later], now] = [itinerary.value, legs.value, progress.value];
  const ahead = now?.rest ?? (first?.turns.length ? first.line : [here.value ?? []].flat());
  const line = visits.flatMap(({ point }, at) =>
    at === 0 ? [...ahead, point] : (later[at - 1]?.line ?? [point]),
  );
  return { visits, line, progress: now };
});

/** Places each new position on the current leg, and speaks each sentence once. */
const followLeg = (signal: AbortSignal) => {
  const own = leg.peek();
  if (!own?.turns.length) return;
  const spoken = new Set<unknown>();
  const follow = effect(() => {
    const [place, before] = [here.value, progress.peek()];
    const now = place && progressOn(own, place, before);
    progress.value = now;
    if (now?.isOff && !before?.isOff) speak(t("off_route"));
  });
  const tell = effect(() => {
    const due = isSpeaking.value && progress.value && callOf(progress.value);
    if (!due || spoken.has(due)) return;
    spoken.add(due);
    speak(due.text);
  });
  signal.addEventListener("abort", () => {
    follow();
    tell();
    progress.value = undefined;
  });
};

/** Deliveries and their states as the server knows them. Its plan changes with them. */
const states = computed(() =>
  assigned.value?.deliveries.map((it) => `${it.order_id} ${it.fence} ${it.state}`).join(),
);
const wanted = computed(() => itinerary.value.visits.map(({ key }) => key).join());

const isOutdated = () =>
  legs.peek().length < itinerary.peek().visits.length ||
  route().value?.language !== language.peek();

/** Stores the directions of a plan, if the courier follows it and has no route for it yet. */
const takeDirections = ({ from, stops, directions }: CourierRoute, spoken: string) => {
  const [keys, points] = [stops.map(keyOf), stops.map(({ point }) => point)];
  const start = from ?? points[0];
  if (!(directions && start && keys.join() === wanted.peek() && isOutdated())) return;
  route().set({ keys, legs: legsOf(directions, [start, ...points]), language: spoken });
};

const readPlan = async (signal: AbortSignal) => {
  const query = { language: language.peek() };
  const asked = { path: { id: "me" }, query, signal, within_ms: AGAIN_MS };
  const found = await call("GET /v1/delivery/{id}/route", asked);
  plan().set(found.stops);
  takeDirections(found, query.language);
};

/** Loads a route from the courier's position through the stops, in the courier's own order. */
const readRoute = async (from: Place, signal: AbortSignal) => {
  const manner = { signal, within_ms: AGAIN_MS };
  const { vehicle } = await call("GET /v1/delivery/{id}", { path: { id: "me" }, ...manner });
  const { visits } = itinerary.peek();
  if (visits.length === 0) return;
  const points = [from, ...visits.map(({ point }) => point)];
  const path = { vehicle, coordinates: points.map(({ lat, lng }) => `${lng},${lat}`).join(";") };
  const query = { steps: true, geometries: "geojson", language: language.peek() } as const;
  const found = await call("GET /v1/nav/route/{vehicle}/{coordinates}", { path, query, ...manner });
  const keys = visits.map(({ key }) => key);
  route().set({ keys, legs: legsOf(found, points), language: query.language });
};

/** Keeps plan and route up to date until `signal` ends it. One request runs at a time. */
const keepRoute = (signal: AbortSignal) => {
  let planned: { of?: string; at: number } = { at: 0 };
  let pause: { of?: string; until: number } = { until: 0 };
  let isBusy = false;
  const situation = () => `${states.peek()} ${wanted.peek()} ${language.peek()}`;
  const update = async () => {
    if (planned.of !== states.peek() || Date.now() - planned.at > PLAN_MS) {
      const of = states.peek();
      await readPlan(signal);
      planned = { of, at: Date.now() };
    }
    const from = here.peek();
    if (!(from && (isOutdated() || progress.peek()?.isOff))) return;
    const of = situation();
    await readRoute(from, signal);
    pause = { of, until: Date.now() + AGAIN_MS };
  };
  const look = async () => {
    if (isBusy || signal.aborted || (pause.of === situation() && Date.now() < pause.until)) return;
    isBusy = true;
    const of = situation();
    await update().catch(() => {
      pause = { of, until: Date.now() + RETRY_MS };
    });
    isBusy = false;
    if (of !== situation()) void look();
  };
  const isOff = computed(() => progress.value?.isOff);
  const reasons = computed(() => [states, wanted, language, isOff].map((it) => it.value).join());
  const end = reasons.subscribe(() => queueMicrotask(look));
  const timer = setInterval(look, AGAIN_MS);
  const resume = () => {
    pause = { until: 0 };
    void look();
  };
  window.addEventListener("online", resume, { signal });
  signal.addEventListener("abort", () => {
    end();
    clearInterval(timer);
  });
};

/** Follows the route whenever the courier has deliveries. Must be called once. */
export const startRoute = async () => {
  await Promise.all([plan().recall(), route().recall()]);
  during(() => isCarrying.value, keepRoute);
  during(() => isRiding.value && leg.value, followLeg);
};
