/** Remembers writes whose result is unknown, so that another tap repeats them with their key. */

import type { CallError } from "./call-error.ts";
import type { Sent } from "./requests.ts";

/** Time for which the same request counts as a repeat. */
const REPEAT_MS = 5 * 60_000;

let unanswered: { sent: Sent; at: number }[] = [];

export const noteUnanswered = (sent: Sent) => {
  unanswered.push({ sent, at: Date.now() });
};

/** Path without its last part, such as that of an order. The whole API is no subject. */
const subjectOf = ({ path }: Sent) => /^\/v1\/.+\//.exec(path)?.[0] ?? path;

/**
 * Returns the unanswered write that this one repeats. Another write on the same subject ends that:
 * after "sold out" and "available", a second "sold out" is new.
 */
export const takeUnanswered = (next: Sent): Sent | undefined => {
  if (next.method === "GET") return undefined;
  const recent = unanswered.filter(({ at }) => at > Date.now() - REPEAT_MS);
  unanswered = recent.filter(({ sent }) => !next.path.startsWith(subjectOf(sent)));
  const parts = ["method", "path", "body", "city"] as const;
  return recent.find(({ sent }) => parts.every((part) => sent[part] === next[part]))?.sent;
};

/** Whether a request was rejected only because its earlier attempt has removed the thing. */
export const isAlreadyGone = ({ method, path, doubts }: Sent, { failure }: CallError): boolean => {
  if (!doubts || failure.kind !== "refused") return false;
  const { status, code } = failure.problem;
  if (path.startsWith("/v1/logout")) return code === "token_invalid" || code === "session_unknown";
  return method === "DELETE" && status === 404 && code !== "route_unknown";
};
