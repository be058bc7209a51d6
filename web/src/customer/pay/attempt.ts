/**
 * Places an order only once. Its key and content are stored on the device before the first request.
 * So a double tap, a lost answer or a reloaded page repeats the same order. Each order contains a
 * quote, which is valid for a few minutes, so repeating an old order buys nothing.
 */

import { type ReadonlySignal, signal } from "@preact/signals";
import { CallError } from "../../core/api/call-error.ts";
import { call, pauseFor } from "../../core/api/nodes.ts";
import { drawKey } from "../../core/api/requests.ts";
import { small } from "../../core/device/device.ts";
import { account } from "../../core/login/session.ts";
import type { OrderPlaced, PaymentMethodRequest, PlaceOrderRequest } from "../../core/schema.ts";
import { now } from "../../core/time/clock.ts";
import { saveWhenPaid } from "./cards.ts";

export type Attempt = {
  /** Key of the order, which is sent as `Idempotency-Key`. */
  key: string;
  account: string;
  restaurant_id: string;
  begun_at: number;
  body: PlaceOrderRequest;
  /** New card that is saved after the bank has accepted it. */
  save?: PaymentMethodRequest;
};

const NAME = "attempt";
const PAUSE_FIRST_MS = 1_000;
const PAUSE_LONGEST_MS = 8_000;
/** Time after which the page shows that it is still waiting for an answer. */
const QUIET_MS = 4_000;
/** Error codes about the login and not about the order. The order may exist in spite of them. */
const ABOUT_THE_LOGIN = ["token_missing", "token_invalid", "token_expired", "refresh_reused"];

const checking = signal(false);
/** Whether it is still unknown if the order has arrived. */
export const isChecking: ReadonlySignal<boolean> = checking;

let running: { key: string; order: Promise<OrderPlaced> } | undefined;

/** Order that was sent from this device and has no final answer yet. */
export const openAttempt = (): Attempt | undefined => {
  const open = small.read<Attempt>(NAME);
  return open?.account === account.peek() ? open : undefined;
};

/** Places an order, or repeats one of this restaurant that has no answer yet. */
export const placeOrder = async (
  wanted: Pick<Attempt, "restaurant_id" | "body" | "save">,
): Promise<OrderPlaced> => {
  const open = openAttempt();
  if (open?.restaurant_id === wanted.restaurant_id) return finish(open);
  if (open) await finish(open).catch(() => undefined);
  const attempt: Attempt = {
    ...wanted,
    key: drawKey(),
    account: account.peek() ?? "",
    begun_at: now(),
  };
  small.write(NAME, attempt);
  return finish(attempt);
};

/**
 * Repeats an order until the server accepts or rejects it. Calls at the same time share the result.
 */
export const finish = (attempt: Attempt): Promise<OrderPlaced> => {
  if (running?.key !== attempt.key) {
    const patience = setTimeout(() => {
      checking.value = true;
    }, QUIET_MS);
    const order = repeat(attempt).finally(() => {
      clearTimeout(patience);
      running = undefined;
      checking.value = false;
    });
    running = { key: attempt.key, order };
  }
  return running.order;
};

const repeat = async (attempt: Attempt): Promise<OrderPlaced> => {
  // Before the page was reloaded, an earlier request may have arrived.
  let mayBeThere = attempt.begun_at < now() - PAUSE_FIRST_MS;
  for (let pause = PAUSE_FIRST_MS; ; pause = Math.min(pause * 2, PAUSE_LONGEST_MS)) {
    if (mayBeThere) checking.value = true;
    try {
      const placed = await call("POST /v1/order", { body: attempt.body, key: attempt.key });
      small.forget(NAME);
      saveWhenPaid(placed.order_id, attempt.save);
      return placed;
    } catch (error) {
      if (!(error instanceof CallError)) throw error;
      const { kind } = error.failure;
      if (kind === "refused" && ABOUT_THE_LOGIN.includes(error.code ?? "")) throw error;
      mayBeThere ||= kind === "unknown" || kind === "unreadable";
      if (kind === "refused" || !mayBeThere) {
        small.forget(NAME);
        throw error;
      }
      await pauseFor(pause);
    }
  }
};
