/** Current time for components that show an age or a delay. They update without an event. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { now } from "../../core/time/clock.ts";

/**
 * Returns the current time and updates it regularly while the page is visible. `act` is called at
 * each update, to load data that changes with time.
 */
export const useNow = (every_ms = 15_000, act?: () => unknown): number => {
  const at = useSignal(now());
  useEffect(() => {
    const timer = setInterval(() => {
      if (document.hidden) return;
      at.value = now();
      act?.();
    }, every_ms);
    return () => clearInterval(timer);
  }, [every_ms]);
  return at.value;
};

/** Number of full minutes since a time. It is negative for a time in the future. */
export const minutesSince = (at: string, to = now()): number =>
  Math.floor((to - Date.parse(at)) / 60_000);
