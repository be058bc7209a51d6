/**
 * Deliveries assigned to the courier, with the steps that the server has accepted since it sent
 * them.
 */

import { signal } from "@preact/signals";
import { answer, knownIndex } from "../../core/api/nodes.ts";
import { type Content, contentOf, type Read } from "../../core/api/store.ts";
import type { Assignments, Offer, StreamedWork } from "../../core/schema.ts";
import { rememberOnly } from "./memory.ts";
import { moved, type Step } from "./steps.ts";

/** Last known assignments. They are available without a network. */
export const assignments = (): Content<Assignments> => contentOf<Assignments>("work");

/**
 * Steps that the server accepted while an answer was on its way. The answer may not include them.
 */
let since: Step[] = [];
/** Log index of the last state that the stream has sent while an answer was on its way. */
let streamedIndex = 0;
let asking: Promise<void> | undefined;
let isOutdated = false;

const read: Read<Assignments> = async () => {
  since = [];
  streamedIndex = 0;
  const done = await answer("GET /v1/delivery/assignments");
  // The store drops an answer that the stream has overtaken.
  if (!done.index || done.index >= streamedIndex) rememberOnly(done.value.deliveries);
  return { ...done, value: moved(done.value, since) };
};

/** Loads the assignments. A call during a request causes another request afterwards. */
export const refresh = (): Promise<void> => {
  isOutdated = true;
  asking ??= ask().finally(() => {
    asking = undefined;
  });
  return asking;
};

const ask = async () => {
  while (isOutdated) {
    isOutdated = false;
    await assignments().load(read);
  }
};

/** Deliveries that wait for a courier. `undefined` while no stream sends them. */
export const streamedWaiting = signal<Offer[] | undefined>();

/** Takes the assignments from the stream, or loads them if they may lack a step of this phone. */
export const takeWork = ({ assignments: work, index, waiting }: StreamedWork) => {
  streamedWaiting.value = waiting ?? undefined;
  if (index < knownIndex()) return void refresh();
  streamedIndex = index;
  rememberOnly(work.deliveries);
  // New assignments make pages load the earnings, so equal ones keep their identity.
  const known = assignments().value;
  const isSame = known && JSON.stringify(known) === JSON.stringify(work);
  assignments().take(isSame ? known : work, index);
};

/** Makes the pages load what an event may have changed, such as the earnings after a tip. */
export const renew = () => {
  const { value, at } = assignments();
  if (value) assignments().set({ ...value }, at);
};

/**
 * Applies steps that the server has accepted, so that the page need not wait for new assignments.
 */
export const taken = (steps: Step[]) => {
  since.push(...steps);
  const { value, at } = assignments();
  if (value) assignments().set(moved(value, steps), at);
};
