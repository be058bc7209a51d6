/** State of the connection to the server. A bar at the top of each page shows it. */

import { type ReadonlySignal, signal } from "@preact/signals";

/**
 * `searching`: no node has answered for a while. `off`: the device reports that it has no network.
 */
export type Connection = "on" | "searching" | "off";

/** Shorter interruptions are not shown, because the next node usually answers within this time. */
const QUIET_MS = 3_000;

const state = signal<Connection>("on");
let waiting: ReturnType<typeof setTimeout> | undefined;

/** Connection state that the bar at the top shows. */
export const connection: ReadonlySignal<Connection> = state;

/** Whether a request can be sent at the moment. */
export const isOnline = (): boolean =>
  typeof navigator === "undefined" || navigator.onLine !== false;

/** Records that a node has answered. */
export const reached = () => {
  clearTimeout(waiting);
  waiting = undefined;
  state.value = "on";
};

/** Records that a node has not answered. */
export const missed = () => {
  if (!isOnline()) {
    state.value = "off";
    return;
  }
  waiting ??= setTimeout(() => {
    if (state.value === "on") state.value = "searching";
  }, QUIET_MS);
};

if (typeof window !== "undefined") {
  window.addEventListener("offline", missed);
  window.addEventListener("online", () => {
    if (state.value === "off") state.value = "searching";
  });
}
