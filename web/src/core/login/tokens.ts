/**
 * Tokens of the user in each city. They are in the browser's storage and not in cookies, because
 * the API uses no cookies and other nodes have other addresses.
 *
 * The parameter `city` is the number of another city, and `undefined` for that of the page.
 */

import { signal } from "@preact/signals";
import { isRefused } from "../api/call-error.ts";
import { call } from "../api/nodes.ts";
import { atMost } from "../api/patience.ts";
import { cities, otherCity } from "../cities.ts";
import { keptAs, small } from "../device/device.ts";
import type { Me, Tokens } from "../schema.ts";
import { now } from "../time/clock.ts";

type Login = { account_id: string; access: string; refresh: string; ends_at: number };

/** A token that expires within this time is replaced before it is used. */
const SOON_MS = 30_000;
/**
 * Timeout for replacing a token. If the answer was lost, the request can be repeated for 30 s.
 * Afterwards the old token would end the login.
 */
const REFRESH_MS = 27_000;
/** Maximum time that a page waits for another city. */
export const OTHER_CITY_MS = 4_000;

export const login = signal<Login | undefined>();
/** Other cities in which this device is logged in, with the user's data there. */
export const elsewhere = signal<{ city: number; me?: Me }[]>([]);

export const loginIn = (city?: number): Login | undefined =>
  city ? small.read("login", city) : login.value;

export const recallElsewhere = () => {
  elsewhere.value = cities
    .peek()
    .filter(({ number }) => otherCity(number) && loginIn(number))
    .map(({ number: city }) => ({ city, me: small.read<Me>("me", city) }));
};

/** Stores the tokens of a city, or deletes them. */
export const keep = (tokens: (Tokens & { account_id: string }) | undefined, city?: number) => {
  const held = tokens && {
    account_id: tokens.account_id,
    access: tokens.access_token,
    refresh: tokens.refresh_token,
    ends_at: now() + tokens.expires_in * 1_000,
  };
  if (held) small.write("login", held, city);
  else small.forget("login", city);
  if (city) recallElsewhere();
  else login.value = held;
};

export const headerOf = (held: Login | undefined) => held && `Bearer ${held.access}`;

export const header = async (city?: number): Promise<string | undefined> => {
  const held = loginIn(city);
  // If the token cannot be replaced now, the old one may still be valid.
  if (held && held.ends_at - now() < SOON_MS) {
    await atMost(city ? OTHER_CITY_MS : REFRESH_MS, refresh(held, city));
  }
  return headerOf(loginIn(city));
};

let replacing: Promise<unknown> = Promise.resolve();
/** Stores the tokens with which a request replaces those of the login. */
export const replaceTokens = (answer: Promise<Tokens>, city?: number): Promise<unknown> => {
  replacing = answer.then((tokens) => {
    const held = loginIn(city);
    if (held) keep({ ...tokens, account_id: held.account_id }, city);
  });
  return replacing;
};

/**
 * Replaces the token in one tab at a time. The other tabs use its result. Returns whether the login
 * is still valid.
 */
export const refresh = (old: Login, city?: number): Promise<boolean> =>
  alone(keptAs("refresh", city), async () => {
    const held = small.read<Login>("login", city) ?? loginIn(city);
    if (held?.account_id !== old.account_id) return false;
    if (held.refresh !== old.refresh) {
      if (!city) login.value = held;
      return true;
    }
    const body = { refresh_token: held.refresh };
    const asked = { body, city, anonymous: true, within_ms: REFRESH_MS };
    const tokens = await call("POST /v1/token/refresh", asked).catch((error) => {
      if (isRefused(error)) return undefined;
      throw error;
    });
    // A new password ends the old tokens before its answer brings the new ones.
    if (!tokens) await atMost(OTHER_CITY_MS, replacing);
    // The user may have logged out meanwhile.
    if (loginIn(city)?.account_id !== held.account_id) return false;
    if (loginIn(city)?.refresh !== held.refresh) return true;
    keep(tokens && { ...tokens, account_id: held.account_id }, city);
    return tokens !== undefined;
  });

const turns = new Map<string, Promise<unknown>>();
/** Runs `act` when no other with this name runs. */
export const alone = <T>(name: string, act: () => Promise<T>): Promise<T> => {
  // Pages without HTTPS have no locks between tabs. There, only calls in this tab wait for each
  // other.
  const locks = typeof navigator === "undefined" ? undefined : navigator.locks;
  if (locks) return locks.request(name, act) as Promise<T>;
  const result = Promise.resolve(turns.get(name)).then(act, act);
  turns.set(name, result);
  return result;
};
