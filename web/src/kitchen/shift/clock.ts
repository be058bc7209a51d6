/** Current server time as a signal that changes every second. All deadlines on the pages use it. */

import { type ReadonlySignal, signal } from "@preact/signals";
import { now } from "../../core/time/clock.ts";

const SECOND_MS = 1_000;

const time = signal(now());
/**
 * Current time in milliseconds. Components that read it are rendered every second, so they should
 * be small.
 */
export const second: ReadonlySignal<number> = time;

const minute = signal(Math.floor(now() / 60_000));
/** Current time, updated every minute. It is for lists that are sorted or grouped by time. */
export const minuteNow = (): number => minute.value * 60_000;

/** Starts the clock. Returns a function that stops it. */
export const startClock = (): (() => void) => {
  const tick = () => {
    time.value = now();
    minute.value = Math.floor(time.value / 60_000);
  };
  tick();
  const timer = setInterval(tick, SECOND_MS);
  return () => clearInterval(timer);
};
