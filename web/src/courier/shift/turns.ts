/**
 * Start and end of shifts. They wait on the phone like steps of a delivery. Without a network a
 * shift ends at once in the app, and the server learns of it later.
 */

import { computed, type ReadonlySignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { Queue } from "../../core/api/queue.ts";
import { owner } from "../../core/login/session.ts";
import { assignments, refresh } from "../work/assignments.ts";

/** Maximum age of a shift start that could not be sent. An older one is dropped. */
const OLD_MS = 10 * 60_000;

type Turn = { online: boolean };

/**
 * Queue of shift starts and ends. They are sent one after the other, so that the last one applies.
 */
export const turns = new Queue<Turn>({
  name: "shift",
  send: async ([entry], signal) => {
    if (!entry) return [];
    const { online } = entry.work;
    if (online && Date.now() - entry.at > OLD_MS) return [];
    await call("PUT /v1/delivery/{id}/online", { path: { id: "me" }, body: { online }, signal });
    await refresh();
    return [];
  },
});

/** State of the shift that the courier has requested. `undefined` if the server has answered. */
export const turning: ReadonlySignal<boolean | undefined> = computed(
  () => turns.waiting.value.findLast((entry) => entry.owner === owner.value)?.work.online,
);

/**
 * Whether the courier is on a shift. It begins when the server has confirmed it, and ends as soon
 * as the courier ends it.
 */
export const isOnShift = (): boolean =>
  turning.value !== false && (assignments().value?.online ?? false);
