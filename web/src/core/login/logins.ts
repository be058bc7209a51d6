/** Logs in and out. A device has one user, who may be logged in in several cities. */

import { CallError } from "../api/call-error.ts";
import { call } from "../api/nodes.ts";
import { atMost } from "../api/patience.ts";
import { drawKey } from "../api/requests.ts";
import { untilAnswered } from "../api/until-answered.ts";
import { cities, otherCity } from "../cities.ts";
import { IS_DESK, keptAs, small } from "../device/device.ts";
import { language } from "../language.ts";
import type { CodeLoginAnswer, CodeLoginRequest, Erased, LoginAnswer, Me } from "../schema.ts";
import { awaitedCode } from "./codes.ts";
import { forget, guest, loginAsked, me, personal } from "./session.ts";
import { elsewhere, login, loginIn, replaceTokens } from "./tokens.ts";
import { adopt, newLogins } from "./visits.ts";

const LOGOUT_MS = 3_000;

/** Sends the login too, if there is one. Without it, an account's first code opens a new one. */
const withCode = <Body>(body: Body) => ({
  body,
  key: awaitedCode.peek()?.key,
  anonymous: !login.peek(),
});

/** Logs in with a password. */
export const logIn = async (contact: string, password: string): Promise<void> =>
  enter(await call("POST /v1/login", { body: { login: contact, password }, anonymous: true }));

/** Creates an account with a password, and logs in. */
export const signUp = async (name: string, contact: string, password: string): Promise<void> => {
  const to = contact.includes("@") ? { email: contact } : { phone: contact };
  const body = { ...to, name, password, locale: language.peek() };
  await enter(await call("POST /v1/signup", { body, anonymous: true }));
};

/** Logs in with a code, or returns the answer that names what the request still needs. */
export const enterCode = async (said: CodeLoginRequest): Promise<CodeLoginAnswer | undefined> => {
  const body = { ...said, locale: language.peek() };
  const answer = await call("POST /v1/login/otp/verify", withCode(body));
  if (!answer.session) return answer;
  await enter(answer.session);
  return undefined;
};

/** Sets a new password with a code for `reset`. All other logins of the account end. */
export const resetPassword = async (contact: string, code: string, password: string) => {
  const body = { login: contact, code, password };
  await enter(await call("POST /v1/password/reset", withCode(body)));
};

/** Changes the password. All other logins of the account end. */
export const changePassword = async (old: string, password: string): Promise<void> => {
  const city = guest.value?.city;
  const asked = { body: { old, new: password }, city, key: drawKey(), keepsLogin: true };
  const send = () => call("PUT /v1/me/password", asked);
  const answer = send().catch((error: unknown) => {
    if (!(error instanceof CallError && error.failure.kind === "unknown")) throw error;
    // Only the answer has the tokens with which this login goes on.
    return untilAnswered(send);
  });
  await replaceTokens(answer, city);
  if (!city) newLogins.value++;
};

/**
 * Ends the logins in all cities, on this device or on all devices. Changes that wait on the device
 * are sent after the next login.
 */
export const logOut = async (where: "tab" | "here" | "everywhere" = "here"): Promise<void> => {
  if (where === "everywhere") await call("POST /v1/logout/all", { city: guest.value?.city });
  else if (login.value) await endLogin();
  await Promise.all(elsewhere.value.map(({ city }) => endLogin(city)));
  await forgetEverywhere();
  if (IS_DESK && where !== "tab") small.write("logged-out", drawKey());
};

/** Logs this tab of the desk out with each other one. They may have logins of their own. */
export const followLogouts = () =>
  window.addEventListener("storage", ({ key }) => {
    if (key === keptAs("logged-out") && login.value) void logOut("tab");
  });

/** Deletes the account: the server deletes the user's personal data, and so does this device. */
export const leaveForGood = async (password: string): Promise<Erased> => {
  const erased = await call("DELETE /v1/me", { body: { password }, city: guest.value?.city });
  await forgetEverywhere();
  return erased;
};

/** Tells a city of a logout. Even without its answer, the login ends on this device. */
const endLogin = (city?: number) =>
  atMost(LOGOUT_MS, call("POST /v1/logout", { within_ms: LOGOUT_MS, city, keepsLogin: IS_DESK }));

/** Numbers of the other cities for which the device has data of a user. */
const usedCities = (): number[] =>
  cities.value
    .map(({ number }) => number)
    .filter((city) => otherCity(city) && personal.some((name) => small.read(name, city)));

const forgetEverywhere = () =>
  Promise.all([...usedCities(), undefined].map((city) => forget(city)));

const enter = async (entered: LoginAnswer): Promise<void> => {
  await adopt(entered);
  const isStranger = (city: number) =>
    small.read("last", city) &&
    !(me.value?.contact && small.read<Me>("me", city)?.contact === me.value.contact);
  const leave = async (city: number) => {
    if (loginIn(city)) await endLogin(city);
    await forget(city);
  };
  await Promise.all(usedCities().filter(isStranger).map(leave));
  loginAsked.value?.answer(true);
};
