/**
 * Follows live events. If the connection breaks, the stream continues at another node after the
 * last event, so that each event arrives once.
 *
 * It uses `fetch` and not `EventSource`, because `fetch` can send a login and can distinguish a
 * rejection from a lost connection. The server sends a keep-alive message every 5 seconds.
 */

import type { CourierOnMap, Event } from "../schema.ts";
import { CallError, isRefused, type Refusal } from "./call-error.ts";
import { missed, reached } from "./connection.ts";
import { frameReader } from "./event-frames.ts";
import { learnIndex, leaveNode, openStream, pauseFor, renewed } from "./nodes.ts";
import { type Asked, pathOf, type StreamRoute } from "./requests.ts";

/**
 * Time without data after which the connection counts as lost. Three keep-alive messages are then
 * missing.
 */
const SILENT_MS = 15_000;
const PAUSE_FIRST_MS = 250;
const PAUSE_LONGEST_MS = 5_000;

export type Listener<State = unknown> = {
  /**
   * Called for each event. Events of unknown types are ignored. `hasState` is true if `onState` has
   * got its result. Otherwise the page must read its data: the node is of release 0.3, or cannot
   * confirm that it is current.
   */
  onEvent: (event: Event, hasState: boolean) => void;
  /** Called with the state that the stream sends, if it was asked `with_state`. */
  onState?: (state: State) => void;
  /** Called when the courier has moved. Only the stream of a single order reports this. */
  onPosition?: (courier: CourierOnMap) => void;
  /**
   * Called when the stream is open, also after each interruption. The page must then read its data,
   * because events only say that something has changed.
   */
  onOpen?: () => void;
  /**
   * Called when the stream has sent anything, also a keep-alive message. `hasState` is true if the
   * last state is still current.
   */
  onAlive?: (hasState: boolean) => void;
  /** Called when no node delivers events at the moment. */
  onLost?: () => void;
  /**
   * Whether the stream stays open while the page is hidden, as kitchens and couriers need it.
   * Others close it to save connections.
   */
  whileHidden?: boolean;
  /** Time without data after which the connection counts as lost, if its keep-alives are rare. */
  silent_ms?: number;
};

/** Ends the open connections at the beginning of a pause. */
let pausing = new AbortController();
const pauses = new Set<Promise<void>>();

/** Closes all streams. The returned function lets them continue after their last event. */
export const pauseStreams = (): (() => void) => {
  let resolve: () => void;
  const promise = new Promise<void>((end) => {
    resolve = end;
  });
  pauses.add(promise);
  pausing.abort();
  pausing = new AbortController();
  return () => {
    pauses.delete(promise);
    resolve();
  };
};

/** Follows a stream until `signal` ends it. Throws a `CallError` if the server rejects it. */
export const follow = async <R extends StreamRoute, State>(
  route: R,
  asked: Pick<Asked[R], "path" | "query"> & { signal: AbortSignal },
  listener: Listener<State>,
): Promise<void> => {
  const { path, query, signal } = asked;
  const address = pathOf(route, path as Record<string, string>, query as Record<string, string>);
  let after: string | undefined;
  for (let misses = 0; !signal.aborted;) {
    while (pauses.size > 0) await Promise.all(pauses);
    const open = AbortSignal.any([signal, pausing.signal]);
    const isOver = await readOnce(address, after, open, listener, (id) => {
      after = id;
      misses = 0;
    });
    if (signal.aborted) return;
    if (isOver === "again" || open.aborted) continue;
    listener.onLost?.();
    missed();
    leaveNode();
    const pause = Math.min(PAUSE_FIRST_MS * 2 ** misses++, PAUSE_LONGEST_MS);
    await pauseFor(pause, signal).catch(() => undefined);
  }
};

/** Reads one connection until it is lost or must be opened again for another reason. */
const readOnce = async <State>(
  address: string,
  after: string | undefined,
  signal: AbortSignal,
  listener: Listener<State>,
  onId: (id: string) => void,
): Promise<"lost" | "again"> => {
  if (!listener.whileHidden) await visible(signal);
  if (signal.aborted) return "again";
  const watch = new AbortController();
  const stop = () => watch.abort();
  const hide = () => document.hidden && stop();
  signal.addEventListener("abort", stop);
  if (!listener.whileHidden && typeof document !== "undefined") {
    document.addEventListener("visibilitychange", hide);
  }
  const silent_ms = listener.silent_ms ?? SILENT_MS;
  // The first bytes of every stream come at once.
  let silence = setTimeout(stop, SILENT_MS);
  try {
    const { response, who } = await openStream(address, after, watch.signal);
    if (!response.ok || !response.body) return await refused(response, who);
    reached();
    listener.onOpen?.();
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    const frames = frameReader();
    let hasState = false;
    for (;;) {
      const { done, value } = await reader.read();
      if (done) return "lost";
      clearTimeout(silence);
      silence = setTimeout(stop, silent_ms);
      listener.onAlive?.(hasState);
      for (const { type, data, id } of frames(value)) {
        if (id) onId(id);
        if (type === "end") return await ended(JSON.parse(data), who);
        // The last event that this page knows is too old. `id` is the current one, and the page
        // reads all its data again.
        if (type === "resync") return "again";
        if (type === "state") {
          const state: State & { index: number } = JSON.parse(data);
          hasState = true;
          learnIndex(state.index);
          listener.onState?.(state);
        } else if (type === "position") listener.onPosition?.(JSON.parse(data));
        else if (data) listener.onEvent(JSON.parse(data), hasState);
      }
    }
  } catch (error) {
    if (isRefused(error)) throw error;
    return typeof document !== "undefined" && document.hidden && !listener.whileHidden
      ? "again"
      : "lost";
  } finally {
    clearTimeout(silence);
    signal.removeEventListener("abort", stop);
    if (typeof document !== "undefined") document.removeEventListener("visibilitychange", hide);
  }
};

const refused = async (response: Response, who: string | undefined) => {
  const problem: Refusal | undefined = await response.json().catch(() => undefined);
  return problem?.code ? ended(problem, who) : "lost";
};

/**
 * Handles a stream that the server has ended. It can be opened again after a new login or after
 * some time.
 */
const ended = async (problem: Refusal, who: string | undefined): Promise<"lost" | "again"> => {
  if (await renewed(who, problem.code)) return "again";
  if (problem.retryable) return "lost";
  throw new CallError({ kind: "refused", problem });
};

const visible = (signal: AbortSignal): Promise<void> =>
  new Promise((resolve) => {
    if (typeof document === "undefined" || !document.hidden || signal.aborted) return resolve();
    const look = () => {
      if (document.hidden && !signal.aborted) return;
      document.removeEventListener("visibilitychange", look);
      signal.removeEventListener("abort", look);
      resolve();
    };
    document.addEventListener("visibilitychange", look);
    signal.addEventListener("abort", look);
  });
