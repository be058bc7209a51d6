/**
 * Deliveries assigned to the courier, with the steps that the server has accepted since it sent
 * them.
 */

import { answer } from "../../core/api/nodes.ts";
import { type Content, contentOf, type Read } from "../../core/api/store.ts";
import type { Assignments } from "../../core/schema.ts";
import { rememberOnly } from "./memory.ts";
import { moved, type Step } from "./steps.ts";

/** Last known assignments. They are available without a network. */
export const assignments = (): Content<Assignments> => contentOf<Assignments>("work");

/**
 * Steps that the server accepted while an answer was on its way. The answer may not include them.
 */
let since: Step[] = [];
let asking: Promise<void> | undefined;
let isOutdated = false;

const read: Read<Assignments> = async () => {
  since = [];
  const done = await answer("GET /v1/delivery/assignments");
  rememberOnly(done.value.deliveries);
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

/**
 * Applies steps that the server has accepted, so that the page need not wait for new assignments.
 */
export const taken = (steps: Step[]) => {
  since.push(...steps);
  const { value, at } = assignments();
  if (value) assignments().set(moved(value, steps), at);
};
