/** Timeouts and pauses of requests. */

type Patience = {
  /** Timeout of a call, including all its attempts. */
  call_ms: number;
  /** Timeout of one node. Each node answers within 10 seconds, if only with an error. */
  node_ms: number;
  /** Time after which the next node is asked as well. */
  silent_ms: number;
};
export const PATIENCE: Patience = { call_ms: 20_000, node_ms: 12_000, silent_ms: 4_000 };
/** Timeouts for pictures and other slow requests. Only one node gets them at a time. */
export const filePatience = (call_ms = 120_000): Patience => ({
  call_ms,
  node_ms: call_ms / 2,
  silent_ms: call_ms / 2,
});
/**
 * Minimum remaining time for another attempt. A shorter one would probably time out, and its result
 * would be unknown.
 */
export const LEAST_MS = 500;
/** Timeout for a single attempt that a healthy server answers at once. */
export const AT_ONCE_MS = 6_000;
export const PAUSE_FIRST_MS = 20;
export const PAUSE_LONGEST_MS = 1_000;

/** Waits for a promise, but not longer than `ms`. Returns `undefined` if it is late or fails. */
export const atMost = <T>(ms: number, promise: Promise<T>): Promise<T | undefined> =>
  new Promise((resolve) => {
    const timer = setTimeout(resolve, ms);
    promise.then(resolve, () => resolve(undefined)).finally(() => clearTimeout(timer));
  });
