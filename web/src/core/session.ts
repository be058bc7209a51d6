/**
 * Login of the user. This is the only file that handles tokens. They are in the browser's storage
 * and not in cookies, because the API uses no cookies and other nodes have other addresses.
 */

import { computed, type ReadonlySignal, signal } from "@preact/signals";
import { CallError } from "./call-error.ts";
import { now } from "./clock.ts";
import { forgetCode, recallCode } from "./codes.ts";
import { keptAs, small } from "./device.ts";
import { language } from "./language.ts";
import { call, speakFor } from "./nodes.ts";
import type { CodeLoginRequest, LoginAnswer, Me, Tokens } from "./schema.ts";
import { forgetContent } from "./store.ts";
import { untilAnswered } from "./until-answered.ts";

type Login = { account_id: string; access: string; refresh: string; ends_at: number };

/** A token that expires within this time is replaced before it is used. */
const SOON_MS = 30_000;
/**
 * Timeout for replacing a token. If the answer was lost, the request can be repeated for 30 s.
 * Afterwards the old token would end the login.
 */
const REFRESH_MS = 27_000;

const login = signal<Login | undefined>();
const person = signal<Me | undefined>();
const asked = signal<Asking | undefined>();
const clearers = new Set<() => void>();

/** Reason for the open login dialog, and the function that gets its result. */
export type Asking = { why: "needed" | "ended"; answer: (isLoggedIn: boolean) => void };

/** Id of the account that is logged in on this device. */
export const account: ReadonlySignal<string | undefined> = computed(() => login.value?.account_id);
/** Name, contact and roles of the logged-in user, as far as they are known. */
export const me: ReadonlySignal<Me | undefined> = computed(() =>
  person.value?.account_id === account.value ? person.value : undefined,
);
/**
 * Account whose data the page shows: the one that is logged in, or whose login has expired. Changes
 * that wait on the device are sent after the next login.
 */
export const owner: ReadonlySignal<string | undefined> = computed(
  () => account.value ?? person.value?.account_id,
);
/** Set while the login dialog must be shown. */
export const loginAsked: ReadonlySignal<Asking | undefined> = asked;

/** Reads the stored login and uses it for all requests. Must be called once. */
export const startSession = () => {
  login.value = small.read<Login>("login");
  person.value = small.read<Me>("me");
  speakFor({ header, renew });
  if (recallCode()) askForCode();
  if (typeof window === "undefined") return;
  // Another tab has logged in, logged out or replaced the token.
  window.addEventListener("storage", (event) => {
    if (event.key === keptAs("login")) login.value = small.read<Login>("login");
    if (event.key === keptAs("me")) person.value = small.read<Me>("me");
  });
};

/** Logs in with a password. */
export const logIn = async (contact: string, password: string): Promise<void> =>
  enter(await call("POST /v1/login", { body: { login: contact, password }, anonymous: true }));

/** Logs in with a code, or returns the field with which the request must be repeated. */
export const enterCode = async (
  said: CodeLoginRequest,
): Promise<"name" | "password" | undefined> => {
  const body = { ...said, locale: language.peek() };
  const answer = await call("POST /v1/login/otp/verify", { body, anonymous: true });
  if (!answer.session) return answer.needs_name ? "name" : "password";
  await enter(answer.session);
  return undefined;
};

/** Opens the login dialog for the code that was just sent, also if somebody is logged in. */
export const askForCode = () => void askLogin("needed");

/** Calls `clear` at a logout, and before another account logs in. */
export const onForget = (clear: () => void) => void clearers.add(clear);

/** Sets a new password with a code for `reset`. All other logins of the account end. */
export const resetPassword = async (contact: string, code: string, password: string) => {
  const body = { login: contact, code, password };
  await enter(await call("POST /v1/password/reset", { body, anonymous: true }));
};

/** Changes the password. All other logins of the account end. */
export const changePassword = async (old: string, password: string): Promise<void> => {
  const tokens = await call("PUT /v1/me/password", { body: { old, new: password } });
  if (login.value) keep({ ...tokens, account_id: login.value.account_id });
};

/** Reads the user's data again, after a change of name or role. */
export const readMe = async (): Promise<void> => {
  person.value = await call("GET /v1/me");
  small.write("me", person.value);
};

/**
 * Reads the user's data, and repeats this until the server answers. Some apps need the user's
 * roles.
 */
export const learnMe = (): Promise<void> => untilAnswered(readMe).catch(() => undefined);

/**
 * Ends the login on this device, or on all devices. Changes that wait on the device are sent after
 * the next login.
 */
export const logOut = async (where: "here" | "everywhere" = "here"): Promise<void> => {
  if (where === "everywhere") await call("POST /v1/logout/all");
  // Even without an answer from the server, the login ends on this device.
  else await call("POST /v1/logout", { within_ms: 3_000 }).catch(() => undefined);
  await forget();
};

/** Deletes the account: the server deletes the user's personal data, and so does this device. */
export const leaveForGood = async (password: string): Promise<void> => {
  await call("DELETE /v1/me", { body: { password } });
  await forget();
};

/** Opens the login dialog if nobody is logged in. Returns whether there is a login afterwards. */
export const needLogin = async (): Promise<boolean> =>
  login.value !== undefined || askLogin("needed");

const enter = async (entered: LoginAnswer): Promise<void> => {
  const before = login.value?.account_id ?? small.read<string>("last");
  if (before && before !== entered.account_id) await forget();
  keep(entered);
  small.write("last", entered.account_id);
  await readMe().catch(() => void learnMe());
  asked.value?.answer(true);
};

const keep = (tokens: Tokens & { account_id: string }) => {
  login.value = {
    account_id: tokens.account_id,
    access: tokens.access_token,
    refresh: tokens.refresh_token,
    ends_at: now() + tokens.expires_in * 1_000,
  };
  small.write("login", login.value);
};

/** Deletes the user's data from the device, so that the next user cannot see it. */
const forget = async () => {
  login.value = undefined;
  person.value = undefined;
  for (const name of ["login", "me", "last"]) small.forget(name);
  for (const clear of clearers) clear();
  await forgetContent();
};

const headerOf = (held: Login | undefined) => held && `Bearer ${held.access}`;

const header = async (): Promise<string | undefined> => {
  const held = login.value;
  // If the token cannot be replaced now, the old one may still be valid.
  if (held && held.ends_at - now() < SOON_MS) await refresh(held).catch(() => undefined);
  return headerOf(login.value);
};

/**
 * Replaces an expired login. If that fails, it opens the login dialog. Returns whether the rejected
 * request can be repeated.
 */
const renew = async (refused: string): Promise<boolean> => {
  const held = login.value;
  if (held && headerOf(held) !== refused) return true;
  if (held && (await refresh(held))) return true;
  const before = held?.account_id ?? small.read<string>("last");
  const isBack = await askLogin("ended");
  // A request must not continue if another user has logged in.
  return isBack && account.peek() === before;
};

/**
 * Replaces the token in one tab at a time. The other tabs use its result. Returns whether the login
 * is still valid.
 */
const refresh = (old: Login): Promise<boolean> =>
  alone(async () => {
    const held = small.read<Login>("login") ?? login.value;
    if (held?.account_id !== old.account_id) return false;
    if (held.refresh !== old.refresh) {
      login.value = held;
      return true;
    }
    const body = { refresh_token: held.refresh };
    try {
      const manner = { anonymous: true, within_ms: REFRESH_MS };
      const tokens = await call("POST /v1/token/refresh", { body, ...manner });
      keep({ ...tokens, account_id: held.account_id });
      return true;
    } catch (error) {
      if (!(error instanceof CallError && error.failure.kind === "refused")) throw error;
      login.value = undefined;
      small.forget("login");
      return false;
    }
  });

let turn: Promise<unknown> = Promise.resolve();
const alone = <T>(act: () => Promise<T>): Promise<T> => {
  // Pages without HTTPS have no locks between tabs. There, only calls in this tab wait for each
  // other.
  const locks = typeof navigator === "undefined" ? undefined : navigator.locks;
  if (locks) return locks.request(keptAs("refresh"), act) as Promise<T>;
  const result = turn.then(act);
  turn = result.catch(() => undefined);
  return result;
};

let asking: Promise<boolean> | undefined;
const askLogin = (why: Asking["why"]): Promise<boolean> => {
  asking ??= new Promise<boolean>((resolve) => {
    asked.value = { why, answer: resolve };
  }).finally(() => {
    asked.value = undefined;
    asking = undefined;
    forgetCode();
  });
  return asking;
};
