/** State of the courier's tracker key, and the tracker app of this phone. */

import { signal } from "@preact/signals";
import { answer } from "../../core/api/nodes.ts";
import { small } from "../../core/device/device.ts";
import { me } from "../../core/login/session.ts";
import type { Routes } from "../../core/schema.ts";
import type { TrackerApp } from "./links.ts";

export type Tracker = Routes["GET /v1/delivery/{id}/tracker"]["answer"];

/** Name of the stored content. It never holds the key. */
export const TRACKER = "tracker";
export const ownPath = () => ({ id: me.value?.courier_id ?? "me" });
export const readTracker = () => answer("GET /v1/delivery/{id}/tracker", { path: ownPath() });

const chosen = signal<TrackerApp | undefined>();

export const trackerApp = (): TrackerApp => chosen.value ?? small.read("tracker-app") ?? "traccar";

export const chooseTrackerApp = (app: TrackerApp) => {
  chosen.value = app;
  small.write("tracker-app", app);
};
