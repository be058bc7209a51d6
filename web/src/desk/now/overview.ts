/** Current orders, problems and positions of couriers, for all pages. */

import { answer } from "../../core/api/nodes.ts";
import { type Content, contentOf } from "../../core/api/store.ts";
import type { Courier, Need, Overview } from "../../core/schema.ts";

/** Age of the last position from which a courier cannot be reached, as on the server. */
export const SILENT_MS = 3 * 60_000;

/** Tasks about a courier who has the delivery and does not get on. */
export const STUCK = ["courier_silent", "courier_left", "hand_over_stuck"];
const URGENT = [
  "delivery_failed",
  "pin_locked",
  "courier_missing",
  "kitchen_silent",
  "order_late",
  "message",
];
/** Whether people are waiting at a door or in a restaurant. */
export const isUrgent = ({ kind }: Need) => URGENT.includes(kind) || STUCK.includes(kind);

export const overview = (): Content<Overview> => contentOf("overview");
export const readOverview = () => answer("GET /v1/admin/overview");

export const couriers = (): Content<{ data: Courier[] }> => contentOf("couriers");
export const readCouriers = () => answer("GET /v1/admin/couriers", { query: { all: true } });
/** Servers of release 0.4 know only `all`. */
export const readWorking = () =>
  answer("GET /v1/admin/couriers", { query: { all: true, working: true } });

/** Loads the overview again, for example after a problem was solved. */
export const load = (): Promise<void> => overview().refresh(readOverview);
