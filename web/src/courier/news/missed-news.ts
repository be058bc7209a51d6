/** Finds recent hand-overs for a phone that cannot continue its stream, such as after a login. */

import { isRefused } from "../../core/api/call-error.ts";
import { call, knownIndex } from "../../core/api/nodes.ts";
import { me } from "../../core/login/session.ts";
import { now } from "../../core/time/clock.ts";
import { FATE_SHOWN_MS, noteMissed } from "./news.ts";

const TYPES = "delivery.hand_over_began,delivery.hand_over_ended,order.remake_ordered";
/** Number of log entries that are searched. */
const ENTRIES = 3_000;

export const readMissedNews = async (currency: string, signal: AbortSignal) => {
  const read = (after?: string) =>
    call("GET /v1/events", { query: { after, types: TYPES }, signal });
  const { events } = await read(String(Math.max(knownIndex() - ENTRIES, 0))).catch(
    (error: unknown) => {
      if (isRefused(error, "cursor_expired")) return read();
      throw error;
    },
  );
  // The feed also has the orders that the courier placed as a customer.
  const own = events.filter(
    ({ data }) => (data as { courier_id?: string }).courier_id === me.peek()?.courier_id,
  );
  noteMissed(
    own.filter(({ at }) => now() - Date.parse(at) < FATE_SHOWN_MS),
    currency,
  );
};
