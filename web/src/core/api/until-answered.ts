/** Repeats requests that no node has answered, with growing pauses. */

import { CallError } from "./call-error.ts";
import { pauseFor } from "./nodes.ts";

const FIRST_MS = 2_000;
const LONGEST_MS = 15_000;
const UNANSWERED = ["not_done", "unknown"];

/**
 * Repeats a request until the server accepts or rejects it. Throws the rejection, or the reason of
 * `signal`.
 */
export const untilAnswered = async <T>(ask: () => Promise<T>, signal?: AbortSignal): Promise<T> => {
  for (let pause = FIRST_MS; ; pause = Math.min(pause * 2, LONGEST_MS)) {
    try {
      return await ask();
    } catch (error) {
      if (!(error instanceof CallError && UNANSWERED.includes(error.failure.kind))) throw error;
    }
    await pauseFor(pause, signal);
  }
};
