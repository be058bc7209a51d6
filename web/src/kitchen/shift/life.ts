/** Measures how long this tablet has received nothing from the server. */

import { computed, type ReadonlySignal, signal } from "@preact/signals";

/** Time without an answer from any node after which the tablet sounds an alarm. */
export const ALARM_MS = 60_000;
/**
 * The check runs every second. If it did not run for this time, the tablet was asleep, or the page
 * is hidden and the browser runs its timers only once a minute.
 */
const ASLEEP_MS = 15_000;
/** Time after waking up during which the connection does not count as lost. */
const WAKING_MS = 15_000;

const heardAt = signal(0);
const lookedAt = signal(0);
/** Time of the first failed attempt since data was last received. */
let failedAt: number | undefined;

/** Time since which nothing was received, if it is too long ago. Otherwise `undefined`. */
export const silentSince: ReadonlySignal<number | undefined> = computed(() =>
  lookedAt.value - heardAt.value >= ALARM_MS ? heardAt.value : undefined,
);

/** Records that data was received, with the time of the device's clock. */
export const heard = (at = Date.now()) => {
  heardAt.value = at;
  failedAt = undefined;
};

/** Records that an attempt to get data has failed. */
export const failed = (at = Date.now()) => {
  failedAt ??= at;
  look(at);
};

/** Checks the connection. Must be called every second. */
export const look = (at = Date.now()) => {
  const hasSlept = at - lookedAt.peek() > ASLEEP_MS;
  // An attempt that failed before the pause shows that sleep is not the reason for the silence.
  const hasFailed = failedAt !== undefined && at - failedAt >= WAKING_MS;
  if (hasSlept && !hasFailed) heardAt.value = Math.max(heardAt.peek(), at - ALARM_MS + WAKING_MS);
  lookedAt.value = at;
};
