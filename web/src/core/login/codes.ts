/**
 * One-time codes. The device remembers which one is awaited, because phones often reload a page
 * while its user reads the message.
 */

import { type ReadonlySignal, signal } from "@preact/signals";
import { call } from "../api/nodes.ts";
import { drawKey } from "../api/requests.ts";
import { small } from "../device/device.ts";
import { now } from "../time/clock.ts";

/** Purpose of a code: `login` is for new and known users, `reset` sets a password. */
export type Purpose = "login" | "reset";
/** `key` goes with each attempt to use the code, so that a repeat gets the login that was lost. */
export type AwaitedCode = { contact: string; purpose: Purpose; sent_at: number; key?: string };

const NAME = "code";
/** Longer than a code is valid, so that a user who returns late finds "Send again". */
const KEEP_MS = 15 * 60_000;

const awaited = signal<AwaitedCode | undefined>();
/** Code for which the login dialog asks. */
export const awaitedCode: ReadonlySignal<AwaitedCode | undefined> = awaited;

/** Returns whether a code was awaited when the page was closed, and awaits it again. */
export const recallCode = (): boolean => {
  const kept = small.read<AwaitedCode>(NAME);
  if (kept && kept.sent_at > now() - KEEP_MS) awaited.value = kept;
  else forgetCode();
  return awaited.peek() !== undefined;
};

export const forgetCode = () => {
  awaited.value = undefined;
  small.forget(NAME);
};

/** Sends six digits to a phone number or e-mail address. They are valid for five minutes. */
export const sendCode = async (typed: string, purpose: Purpose): Promise<void> => {
  let login = typed.trim();
  if (purpose === "reset")
    await call("POST /v1/otp", { body: { login, purpose }, anonymous: true });
  else ({ login } = await call("POST /v1/login/otp", { body: { login }, anonymous: true }));
  awaited.value = { contact: login, purpose, sent_at: now(), key: drawKey() };
  small.write(NAME, awaited.value);
};

/** Finds the code in "482 913", or in a whole message that was pasted. */
export const digitsOf = (typed: string): string | undefined =>
  typed
    .normalize("NFKC")
    .replace(/[\s\p{Pd}\p{Cf}]/gu, "")
    .match(/\d+/g)
    ?.find((digits) => digits.length === 6);
