/** Registers this device for push messages of the page's city, and keeps that registration valid. */

import { computed, effect, signal, untracked } from "@preact/signals";
import { isRefused } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import { atMost } from "../../core/api/patience.ts";
import { untilAnswered } from "../../core/api/until-answered.ts";
import { bytesOf } from "../../core/base64url.ts";
import { alone } from "../../core/device/alone.ts";
import { small } from "../../core/device/device.ts";
import { account, needLogin, onForget } from "../../core/login/session.ts";
import { newLogins } from "../../core/login/visits.ts";
import { city } from "../city.ts";
import { registrationFor, registrationsOf } from "./registration.ts";
import { type Obstacle, obstacleOf, thisBrowser } from "./support.ts";
import { followTaps } from "./taps.ts";

export type PushingApp = "customer" | "kitchen" | "courier" | "desk";
/** `unavailable` means that the city has no key for push yet. */
export type PushState = "on" | "off" | "blocked" | "unavailable" | Obstacle;
/** Data that the service worker stores with a notification. */
export type Notified = { kind?: string; city?: string; order_id?: string };

/** Names of the stored values: the device's id, and whether the user has switched push off. */
const DEVICE = "push-device";
const OFF = "push-off";
/** Browsers may wait for ever for a push service that they cannot reach. */
const SUBSCRIBE_MS = 60_000;

let app: { name: PushingApp; path: string } | undefined;
/** Registration for the page's city. It is found ahead, so that a tap can subscribe at once. */
let ready: ServiceWorkerRegistration | undefined;
const device = signal<string | undefined>();
const permission = signal<NotificationPermission>("default");
const isOff = signal(false);
const isRenewing = signal(false);
const cityKey = computed(() => city().value?.push_key ?? undefined);

const obstacle = () => obstacleOf(thisBrowser());

export const pushState = (): PushState => {
  if (!cityKey.value) return "unavailable";
  if (permission.value === "granted" && device.value) return "on";
  return obstacle() ?? (permission.value === "denied" ? "blocked" : "off");
};

/** Whether the user has switched push off, or the app is just switching it on by itself. */
export const isPushSettled = (): boolean => isOff.value || isRenewing.value;

const keepDevice = (id: string | undefined) => {
  device.value = id;
  if (id) small.write(DEVICE, id);
  else small.forget(DEVICE);
};

const keepOff = (off: boolean) => {
  isOff.value = off;
  small.write(OFF, off);
};

const recall = () => {
  permission.value = Notification.permission;
  device.value = small.read(DEVICE);
  isOff.value = small.read(OFF) ?? false;
};

/** Runs one change of the subscriptions at a time, also across tabs. */
const inTurn = <T>(act: () => Promise<T>) => alone(`fd.${app?.name}.push`, act);

const prepare = async (): Promise<ServiceWorkerRegistration> => {
  const { number, push_key } = city().value ?? {};
  if (!(app && number && push_key)) throw new Error("the city has no key for push");
  ready = await registrationFor(app.path, number, push_key);
  return ready;
};

const subscribe = async ({ pushManager }: ServiceWorkerRegistration) => {
  const applicationServerKey = bytesOf(cityKey.peek() ?? "");
  const asked = pushManager.subscribe({ userVisibleOnly: true, applicationServerKey });
  const subscription = await atMost(SUBSCRIBE_MS, asked);
  if (!subscription) throw new Error("the browser gave no subscription");
  return subscription;
};

const subscribeAnew = () => inTurn(() => prepare().then(subscribe));

const register = async (subscription: PushSubscription) => {
  const who = account.peek();
  if (!who) return;
  const { endpoint, keys: { p256dh = "", auth = "" } = {} } = subscription.toJSON();
  const body = { endpoint, keys: { p256dh, auth }, app: app?.name };
  const { device_id } = await call("POST /v1/me/devices", { body });
  if (account.peek() === who && !isOff.peek()) keepDevice(device_id);
};

/** Registers the device again without asking, if the user has allowed that. */
const renew = async (signal?: AbortSignal) => {
  isRenewing.value = permission.peek() === "granted";
  const isWanted = () => permission.peek() === "granted" && !isOff.peek() && !signal?.aborted;
  try {
    const subscription = await inTurn(async () => {
      const registration = await prepare();
      return isWanted() ? subscribe(registration) : undefined;
    });
    if (subscription) await untilAnswered(async () => isWanted() && register(subscription), signal);
  } catch {
    // The settings then show that push is off, and a tap shows the reason.
    if (!signal?.aborted) keepDevice(undefined);
  } finally {
    if (!signal?.aborted) isRenewing.value = false;
  }
};

/** Switches push on. Must be called directly by a tap, or Safari does not ask the user. */
export const turnPushOn = async (): Promise<void> => {
  try {
    const asked = ready ? subscribe(ready) : Notification.requestPermission().then(subscribeAnew);
    const subscription = await asked;
    keepOff(false);
    if (await needLogin()) await register(subscription);
  } catch (error) {
    // A tab of another city may have taken the registration meanwhile.
    ready = undefined;
    if (Notification.permission === "granted") throw error;
  } finally {
    permission.value = Notification.permission;
  }
};

const unsubscribe = async ({ pushManager }: ServiceWorkerRegistration) =>
  (await pushManager.getSubscription())?.unsubscribe();

/** Switches push off. It is enough if either the browser or the city does that. */
export const turnPushOff = async (): Promise<void> => {
  const path = { device_id: device.peek() ?? "" };
  const deleted = call("DELETE /v1/me/devices/{device_id}", { path }).catch((error: unknown) => {
    if (!isRefused(error)) throw error;
  });
  const dropped = inTurn(() => prepare().then(unsubscribe));
  await Promise.any([deleted, dropped]).catch(() => deleted);
  keepOff(true);
  keepDevice(undefined);
};

/** Lets the city send a test to this device. */
export const sendPushTest = async () => {
  const send = () =>
    call("POST /v1/me/devices/{device_id}/test", {
      path: { device_id: device.peek() ?? "" },
      slow: true,
    });
  return send().catch(async (error: unknown) => {
    if (
      !(isRefused(error) && "problem" in error.failure && error.failure.problem?.status === 404)
    ) {
      throw error;
    }
    // The city forgets a device whose push service has refused it.
    await register(await subscribeAnew());
    return send();
  });
};

/** Closes the app's notifications that are out of date. */
export const closeNotifications = async (isOver: (notified: Notified) => boolean) => {
  if (!app || permission.peek() !== "granted") return;
  for (const registration of await registrationsOf(app.path)) {
    const shown = await registration.getNotifications().catch(() => []);
    for (const one of shown) if (isOver(one.data ?? {})) one.close();
  }
};

/** Ends the subscriptions of all cities, so that the next user of the device gets no message. */
const leave = () => {
  keepDevice(undefined);
  const all = async () => Promise.all((await registrationsOf(app?.path ?? "")).map(unsubscribe));
  void Promise.allSettled([inTurn(all), closeNotifications(() => true)]);
};

/**
 * Keeps the device registered while somebody is logged in. `open` shows the page of a tapped
 * notification. Further calls do nothing.
 */
export const startPush = (name: PushingApp, path: string, open: (address: string) => void) => {
  // The server for development has no service worker.
  if (app || obstacle() || !import.meta.env.PROD) return;
  app = { name, path };
  recall();
  onForget(leave, DEVICE);
  followTaps(path, open);
  // The user may have changed the permission in the browser's settings, or the switch in a tab.
  const look = () => {
    const before = permission.peek();
    recall();
    if (account.peek() && cityKey.peek() && before !== permission.peek()) void renew();
  };
  document.addEventListener("visibilitychange", look);
  window.addEventListener("focus", look);
  effect(() => {
    newLogins.value;
    // A login can end without a logout. Staff still need their alerts then, to log in again.
    if (name === "customer" && !account.value && device.peek()) untracked(leave);
    if (!(account.value && cityKey.value)) return undefined;
    const stop = new AbortController();
    untracked(() => void renew(stop.signal));
    return () => stop.abort();
  });
};
