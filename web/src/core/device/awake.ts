/** Keeps the screen on, for kitchens and couriers. */

import { type ReadonlySignal, signal } from "@preact/signals";
import { isAppleApp } from "./kind.ts";

/** Safari gives the lock only during a tap. Other browsers end it while the page is hidden. */
const OCCASIONS = ["visibilitychange", "pointerup", "click", "keyup"];

const refused = signal(false);
/** Whether the browser has refused or ended the lock. The next tap asks for it again. */
export const isLockRefused: ReadonlySignal<boolean> = refused;

/**
 * Whether this browser can keep the screen on. That needs HTTPS. Before iOS 18.4, installed apps get
 * a lock that does nothing.
 */
export const canStayAwake = (): boolean => {
  const { wakeLock, userAgent } = navigator;
  const [, major, minor] = /(?:CPU (?:iPhone )?OS |Version\/)(\d+)[._](\d+)/.exec(userAgent) ?? [];
  // An iPad may name no version. Safari has had `cookieStore` since 18.4.
  const isMended = major
    ? Number(major) * 100 + Number(minor) >= 1_804
    : "cookieStore" in globalThis;
  return wakeLock !== undefined && (isMended || !isAppleApp());
};

/** Keeps the screen on until `signal` ends it. */
export const stayAwake = (signal: AbortSignal) => {
  if (!canStayAwake()) return;
  let held: WakeLockSentinel | undefined;
  const hold = async () => {
    if (held || document.hidden) return;
    const lock = await navigator.wakeLock.request("screen").catch(() => undefined);
    // One tap has several events, and each may have asked.
    if (held || signal.aborted) return lock?.release();
    held = lock;
    refused.value = !lock;
    lock?.addEventListener("release", () => {
      held = undefined;
      refused.value = !(signal.aborted || document.hidden);
    });
  };
  for (const kind of OCCASIONS) document.addEventListener(kind, hold, { signal });
  signal.addEventListener("abort", () => {
    refused.value = false;
    void held?.release();
  });
  void hold();
};
