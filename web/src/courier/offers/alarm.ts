/** Rings and vibrates for offers and urgent news. */

import * as alarm from "../../core/device/alarm.ts";

const EVERY_MS = 1_800;
const vibrate = () => navigator.vibrate?.([250, 100, 250, 100, 400]);
let isRinging = false;

/** Plays the sound until `signal` ends it, or until `seconds` are over. */
export const ring = (seconds: number, signal: AbortSignal) => {
  isRinging = true;
  alarm.ring("offer", Math.max(0, seconds));
  vibrate();
  const timer = setInterval(vibrate, EVERY_MS);
  signal.addEventListener("abort", () => {
    isRinging = false;
    alarm.ring(undefined);
    clearInterval(timer);
    navigator.vibrate?.(0);
  });
};

/** Plays the sound once, unless it is already playing for an offer. */
export const ringOnce = () => {
  if (isRinging) return;
  void alarm.ringOnce("offer");
  vibrate();
};
