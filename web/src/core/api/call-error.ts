/** Errors of requests, grouped by what the page may do next. */

import type { Problem } from "../schema.ts";

/**
 * Error of the API, with fields that only some error codes have, such as `next_open` or `slots`.
 */
export type Refusal = Problem & Record<string, unknown>;

export type Failure =
  /** The server has rejected the request. Sending it again changes nothing. */
  | { kind: "refused"; problem: Refusal }
  /** A change may have been made, but its answer was lost. Repeat the request with the same key. */
  | { kind: "unknown"; key?: string; last: string }
  /**
   * The request was not executed. `problem` is set if a node gave the reason, such as
   * `rate_limited`.
   */
  | { kind: "not_done"; last: string; problem?: Refusal }
  /** The answer has a format that this version of the app does not understand. */
  | { kind: "unreadable"; last: string };

/** Error that `call` throws. */
export class CallError extends Error {
  override name = "CallError";
  readonly failure: Failure;

  constructor(failure: Failure) {
    super(failure.kind === "refused" ? failure.problem.code : `${failure.kind}: ${failure.last}`);
    this.failure = failure;
  }

  /** Error code of the API if the server has rejected the request. Otherwise `undefined`. */
  get code(): string | undefined {
    return "problem" in this.failure ? this.failure.problem?.code : undefined;
  }

  /** Idempotency key with which the same request can be repeated. */
  get key(): string | undefined {
    return this.failure.kind === "unknown" ? this.failure.key : undefined;
  }
}

/** Whether the server has rejected a request with one of these error codes. */
export const isRefused = (error: unknown, ...codes: string[]): error is CallError =>
  error instanceof CallError &&
  error.failure.kind === "refused" &&
  (codes.length === 0 || codes.includes(error.failure.problem.code));
