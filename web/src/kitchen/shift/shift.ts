/**
 * Tasks of this tablet during a shift: it follows events, rings, prints, and keeps its screen on.
 */

import { computed, effect, type ReadonlySignal, signal, untracked } from "@preact/signals";
import { canRing, keepSound, ring, ringOnce, unlockSound } from "../../core/device/alarm.ts";
import { stayAwake } from "../../core/device/awake.ts";
import type { Bell } from "../../core/device/bells.ts";
import { small } from "../../core/device/device.ts";
import { t } from "../../core/texts/kitchen/index.ts";
import { changeOverWhen } from "../../screens/version.ts";
import { announce } from "../../ui/layout/toast.tsx";
import { orders } from "../board/current.ts";
import { isCancellationRinging } from "../board/ended.ts";
import { isRinging } from "../board/orders.ts";
import { placesOf } from "../board/view.ts";
import { printNew } from "../print/print.tsx";
import { minuteNow, second, startClock } from "./clock.ts";
import { followHours } from "./house.ts";
import { silentSince } from "./life.ts";
import { closeAnswered } from "./notified.ts";
import { changeTablet, tablet } from "./tablet.ts";
import { watch } from "./watch.ts";

/** Time before the deadline at which an order that was seen but not answered rings again. */
const HURRY_MS = 60_000;

const known = () => orders.content().value ?? [];

/**
 * Start of the connection loss that the staff has confirmed. The alarm is then silent, but the
 * screen still shows it.
 */
const noted = signal<number | undefined>();
export const noteSilence = () => {
  noted.value = silentSince.value;
};

/** Whether the tablet sounds the alarm for a lost connection. */
export const isAlarming = (): boolean =>
  silentSince.value !== undefined && silentSince.value !== noted.value;

/** Sound that must be played at the moment. */
const bell: ReadonlySignal<Bell | undefined> = computed(() => {
  if (isAlarming()) return "alarm";
  if (isCancellationRinging()) return "cancelled";
  return known().some(isRinging) ? "order" : undefined;
});

/**
 * Starts a shift. It must be called by a tap, because browsers allow sound only then. The tablet
 * rings once as a test.
 */
export const startShift = async (restaurant_id: string, prints: boolean): Promise<void> => {
  await ringOnce("order");
  changeTablet({ restaurant_id, prints, isOn: true });
};

export const endShift = () => changeTablet({ isOn: false });

/** Runs the tasks of a shift. Returns a function that ends them. */
export const runShift = (restaurant: string): (() => void) => {
  const stop = new AbortController();
  keepSound({ rests: false, signal: stop.signal });
  // Installed apps can play sounds at once. In a browser they are possible after the next tap.
  void unlockSound();
  stayAwake(stop.signal);
  void watch(restaurant, stop.signal);
  const ends = [
    startClock(),
    effect(() => ring(bell.value)),
    effect(hurry),
    effect(() => {
      if (tablet.value?.prints) printNew(placesOf(known(), minuteNow()).cooking);
    }),
    effect(tell),
    effect(closeAnswered),
    effect(() => {
      const minute = minuteNow();
      untracked(() => followHours(minute));
    }),
    effect(learnWhetherItRingsAlone),
    changeOverWhen(() => ringsAlone() && known().every(({ state }) => state === "handed_off")),
  ];
  return () => {
    stop.abort();
    for (const end of ends) end();
    ring(undefined);
  };
};

let waitingBefore = 0;
/** Announces new orders on pages that do not show them. */
const tell = () => {
  const count = known().filter(({ state }) => state === "placed").length;
  if (count > waitingBefore) announce(t("orders_wait", { count }));
  waitingBefore = count;
};

/**
 * Whether the page can play sounds after it was reloaded without a tap. If not, a new version of
 * the app is not installed during a shift, because a tablet that nobody touches must still ring.
 */
const ringsAlone = () => small.read<boolean>("rings_alone") ?? false;
const learnWhetherItRingsAlone = () => {
  const wasTouched = (navigator as Partial<Navigator>).userActivation?.hasBeenActive ?? true;
  if (canRing.value) small.write("rings_alone", !wasTouched);
};

const hurried = new Set<string>();
/** Rings for orders whose deadline is near, once for each. */
const hurry = () => {
  for (const order of known()) {
    const { order_id: id, state, accept_by: end } = order;
    const left = end ? Date.parse(end) - second.value : 0;
    const isSoon = state === "placed" && left > 0 && left < HURRY_MS;
    if (!isSoon || isRinging(order) || hurried.has(id)) continue;
    hurried.add(id);
    void ringOnce("hurry");
  }
};
