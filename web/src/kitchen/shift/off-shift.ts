/**
 * Keeps the managing pages current outside a shift. The device follows no events and marks no order
 * as seen, so the alerts for unanswered orders go on.
 */

import { effect, untracked } from "@preact/signals";
import { pages } from "../pages.ts";
import { stock } from "../stock/stock.ts";
import { minuteNow, startClock } from "./clock.ts";
import { house } from "./house.ts";

/** Reads the restaurant every minute and on each page. Returns a function that ends this. */
export const runOffShift = (): (() => void) => {
  const stopClock = startClock();
  const stopReading = effect(() => {
    minuteNow();
    if (pages.now.value.name === "lost") return;
    void untracked(() => Promise.all([house.refresh(), stock.refresh()]));
  });
  return () => {
    stopClock();
    stopReading();
  };
};
