/**
 * One-time codes. The device remembers which one is awaited, because phones often reload a page
 * while its user reads the message.
 */

import { type ReadonlySignal, signal } from "@preact/signals";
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

export const awaitCode = (code: AwaitedCode) => {
  awaited.value = code;
  small.write(NAME, code);
};

export const forgetCode = () => {
  awaited.value = undefined;
  small.forget(NAME);
};
