/** Sends a one-time code, and finds it in what the user has typed. */

import { call } from "../api/nodes.ts";
import { drawKey } from "../api/requests.ts";
import { now } from "../time/clock.ts";
import { awaitCode, type Purpose } from "./codes.ts";

/** Sends six digits to a phone number or e-mail address. They are valid for five minutes. */
export const sendCode = async (typed: string, purpose: Purpose): Promise<void> => {
  let login = typed.trim();
  if (purpose === "reset")
    await call("POST /v1/otp", { body: { login, purpose }, anonymous: true });
  else ({ login } = await call("POST /v1/login/otp", { body: { login }, anonymous: true }));
  awaitCode({ contact: login, purpose, sent_at: now(), key: drawKey() });
};

/** Finds the code in "482 913", or in a whole message that was pasted. */
export const digitsOf = (typed: string): string | undefined =>
  typed
    .normalize("NFKC")
    .replace(/[\s\p{Pd}\p{Cf}]/gu, "")
    .match(/\d+/g)
    ?.find((digits) => digits.length === 6);
