/**
 * Queue for everything that a courier reports about deliveries. It is stored on the phone first,
 * and then sent only once, however long there is no network. Each order has its own sequence, so
 * that a photo delays no other order.
 */

import { CallError, isRefused, type Refusal } from "../../core/api/call-error.ts";
import { isLeaving } from "../../core/api/leaving.ts";
import { call } from "../../core/api/nodes.ts";
import { type Entry, Queue, type Results } from "../../core/api/queue.ts";
import { small } from "../../core/device/device.ts";
import type { BatchEvent, BatchResult, Point, ProofKind } from "../../core/schema.ts";
import { now } from "../../core/time/clock.ts";
import { refresh, taken } from "./assignments.ts";
import { memoryOf, remember } from "./memory.ts";

/** Maximum number of steps in one request. */
const MOST_STEPS = 100;
const LAST_STEP = "last_step";

/** Delivery that a report is about, with the short number of its order. */
type About = { order_id: string; fence: number; number: string };
/** Content of a picture. Safari cannot store a `Blob` in a private window. */
type Bytes = { type: string; bytes: ArrayBuffer };
export type Told = Pick<BatchEvent, "status" | "occurred_at" | "proof" | "reason">;
export type Said = About &
  /** `place` is the position at which the food was handed over. */
  (
    | ({ kind: "step"; place?: Point } & Told)
    | { kind: "picture"; shows: ProofKind; image: Blob | Bytes }
    /** The courier rang the bell or called. */
    | { kind: "attempt" }
  );
export type Waiting = Entry<Said>;

/** Steps that can be taken back. Each promise says whether its step still stands. */
export const held = new WeakMap<Said, Promise<boolean>>();

const together = (waiting: Waiting[]): number => {
  const other = waiting.findIndex(({ work }) => work.kind !== "step" || held.has(work));
  return Math.min(other < 0 ? waiting.length : other, MOST_STEPS);
};

const send = async (entries: Waiting[], signal: AbortSignal): Promise<Results> => {
  const [first] = entries;
  if (first && (await held.get(first.work)) === false) return [];
  if (!first || first.work.kind === "step") return sendSteps(entries, signal);
  await sendOne(first, signal);
  return [];
};

const sendOne = async ({ key, work }: Waiting, signal: AbortSignal): Promise<void> => {
  const { order_id, fence } = work;
  const path = { id: "me", order_id };
  if (work.kind === "picture") {
    const query = { kind: work.shows, fence };
    const { image } = work;
    const body = image instanceof Blob ? image : new Blob([image.bytes], { type: image.type });
    const asked = { path, query, body, key, signal };
    await call("POST /v1/delivery/{id}/order/{order_id}/proof", asked).catch((error: unknown) => {
      // The support has nothing to check, so the page asks for a photo again.
      if (isRefused(error)) remember(order_id, { is_with_support: false });
      throw error;
    });
  } else {
    const asked = { path, body: { event_id: key, fence }, key, signal };
    await call("POST /v1/delivery/{id}/order/{order_id}/contact", asked);
  }
};

/**
 * Sends the positions at which food was handed over. The server compares the last position that it
 * knows with the door, and after a ride without a network that one is old.
 */
const sendPlaces = async (entries: Waiting[], signal: AbortSignal): Promise<void> => {
  const positions = entries.flatMap(({ work }) =>
    work.kind === "step" && work.place ? { point: work.place, occurred_at: work.occurred_at } : [],
  );
  if (positions.length === 0) return;
  const asked = { path: { id: "me" }, body: { positions }, signal };
  await call("POST /v1/delivery/{id}/positions", asked).catch((error: unknown) => {
    // The steps are valid without a position.
    if (!(error instanceof CallError && error.failure.kind === "refused")) throw error;
  });
};

const sendSteps = async (entries: Waiting[], signal: AbortSignal): Promise<Results> => {
  // A page that is being closed gets no answer any more, so the steps do not wait for one.
  const places = sendPlaces(entries, signal);
  if (isLeaving()) places.catch(() => undefined);
  else await places;
  const ask = async (): Promise<BatchResult[]> => {
    const body = { events: entries.flatMap(eventOf) };
    const path = { id: "me" };
    return (
      await call("POST /v1/delivery/{id}/batch", { path, body, signal, keepalive: isLeaving() })
    ).results;
  };
  let results = await ask();
  // The phone has just learned the server time from the answer, so the steps can be sent again.
  if (results.some(isAtWrongTime)) results = await ask();
  const again = results.find(({ problem }) => problem?.retryable);
  if (again) throw new Error(again.problem?.code);
  const problems = results.map(({ problem }) => (problem ?? undefined) as Refusal | undefined);
  taken(entries.flatMap(eventOf).filter((_, at) => !problems[at]));
  for (const [at, { work }] of entries.entries()) learn(work, problems[at]);
  void refresh();
  return problems;
};

/** Converts an entry to events for the server. None of them has a time in the future. */
const eventOf = ({ key, work }: Waiting): BatchEvent[] => {
  if (work.kind !== "step") return [];
  const { order_id, fence, status, proof, reason } = work;
  const occurred_at = new Date(Math.min(Date.parse(work.occurred_at), now())).toISOString();
  return [{ event_id: key, order_id, fence, status, occurred_at, proof, reason }];
};

const isAtWrongTime = ({ problem }: BatchResult) =>
  problem?.errors?.some(({ pointer }) => pointer.endsWith("/occurred_at")) ?? false;

/** Stores what an error says about the proof for the next attempt. */
const learn = ({ order_id }: Said, problem: Refusal | undefined) => {
  if (problem?.code === "pin_wrong") remember(order_id, { tries_left: Number(problem.tries_left) });
  if (problem?.code === "proof_missing" && Array.isArray(problem.needed)) {
    const needed = new Set([...memoryOf(order_id).needed, ...problem.needed.map(String)]);
    remember(order_id, { needed: [...needed] });
  }
};

export const outbox = new Queue<Said>({
  name: "said",
  lane: ({ order_id }) => order_id,
  most: together,
  send,
});

/**
 * Time of a new step. It is never before the previous one, even if the phone's clock was set back.
 */
export const momentOfStep = (): string => {
  const at = Math.max(now(), (small.read<number>(LAST_STEP) ?? 0) + 1);
  small.write(LAST_STEP, at);
  return new Date(at).toISOString();
};
