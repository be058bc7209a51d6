/**
 * Push messages in Chromium, without a push service. Subscriptions are made up. Messages go through
 * Chromium's own delivery to the app's service worker.
 */

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import {
  type BrowserContext,
  type BrowserContextOptions,
  chromium,
  type Page,
} from "playwright-core";
import { launchOptions, PATIENCE_MS } from "./browser.ts";

/** Subscription as a page sends it to a node. */
export type Subscription = { endpoint: string; keys: { p256dh: string; auth: string } };
/** A subscription that a page holds. `by` is the type of the event whose handler asked for it. */
export type Held = { key: number[]; by?: string };
export type Seen = { title: string; body: string; tag: string; requireInteraction: boolean };

const MADE_UP: Subscription = {
  endpoint: "https://push.example/send/1",
  keys: { p256dh: "public", auth: "secret" },
};

/** Runs in the page. The permission is `default` until the page asks, and then `answer`. */
const replacePush = ({ given, answer }: { given: Subscription; answer: string }) => {
  if (!("PushManager" in window)) return;
  const permission = () => localStorage.getItem("test.permission") ?? "default";
  const ask = async () => {
    if (permission() === "default") localStorage.setItem("test.permission", answer);
    return permission();
  };
  Object.defineProperty(Notification, "permission", { get: permission });
  Object.assign(Notification, { requestPermission: ask });
  const names = new WeakMap<PushManager, string>();
  const { prototype } = ServiceWorkerRegistration;
  const managerOf = Object.getOwnPropertyDescriptor(prototype, "pushManager")?.get;
  Object.defineProperty(prototype, "pushManager", {
    get(this: ServiceWorkerRegistration) {
      const manager = managerOf?.call(this);
      names.set(manager, `test.push ${new URL(this.scope).pathname}`);
      return manager;
    },
  });
  const held = (name = "") => {
    const stored: Held | null = JSON.parse(localStorage.getItem(name) ?? "null");
    return (
      stored && {
        options: { applicationServerKey: new Uint8Array(stored.key).buffer },
        toJSON: () => given,
        unsubscribe: async () => localStorage.removeItem(name),
      }
    );
  };
  Object.assign(PushManager.prototype, {
    async getSubscription(this: PushManager) {
      return held(names.get(this));
    },
    async subscribe(this: PushManager, options: { applicationServerKey: Uint8Array }) {
      const [name = "", by] = [names.get(this), window.event?.type];
      if ((await ask()) !== "granted") throw new DOMException("denied", "NotAllowedError");
      const key = [...options.applicationServerKey];
      const before = held(name)?.options.applicationServerKey;
      if (!before) localStorage.setItem(name, JSON.stringify({ key, by }));
      else if (`${new Uint8Array(before)}` !== `${key}`) {
        throw new DOMException("another key", "InvalidStateError");
      }
      return held(name);
    },
  });
};

/** Gives all later pages this subscription, so that Chromium never asks a real push service. */
export const fakeSubscriptions = (device: BrowserContext, given = MADE_UP, answer = "granted") =>
  device.addInitScript(replacePush, { given, answer });

/** Made-up subscriptions of the page's origin, by the scopes of their registrations. */
export const subscriptionsOf = (page: Page): Promise<Record<string, Held>> =>
  page.evaluate(() =>
    Object.fromEntries(
      Object.entries(localStorage)
        .filter(([name]) => name.startsWith("test.push "))
        .map(([name, held]) => [name.split(" ")[1], JSON.parse(held)]),
    ),
  );

/** Repeats `look` until it returns something, and returns that. */
export const eventually = async <T>(look: () => T | Promise<T>): Promise<NonNullable<T>> => {
  for (const until = Date.now() + PATIENCE_MS; Date.now() < until; await pause(50)) {
    const found = await look();
    if (found) return found;
  }
  throw new Error(`still nothing from ${look}`);
};

/** Starts a browser with a profile on disk, because private windows show no notifications. */
export const openPushDevice = async (look?: BrowserContextOptions, given?: Subscription) => {
  const profile = mkdtempSync(join(tmpdir(), "fd-profile-"));
  const permissions = [...(look?.permissions ?? []), "notifications"];
  const options = { ...launchOptions(), locale: "en-GB", ...look, permissions };
  const device = await chromium.launchPersistentContext(profile, options);
  device.setDefaultTimeout(PATIENCE_MS);
  await fakeSubscriptions(device, given);
  const close = async () => {
    await device.close();
    rmSync(profile, { recursive: true, force: true, maxRetries: 3 });
  };
  return { device, close };
};

/** Runs in the service worker. Sets `hasShown` when the next notification is shown. */
const WATCH_SHOWING = `self.hasShown = false;
  registration.showNotification = async (...all) => {
    await ServiceWorkerRegistration.prototype.showNotification.apply(registration, all);
    hasShown = true;
  };
  undefined`;

/**
 * Runs in the service worker. Browsers open and focus windows only after a real tap, so the calls
 * are recorded instead.
 */
const tapInWorker = (tag: string) => `(async () => {
  const [notification] = await registration.getNotifications({ tag: ${JSON.stringify(tag)} });
  const done = {};
  clients.openWindow = async (address) => { done.opened = address };
  WindowClient.prototype.focus = async function () { done.focused = this.url; return this };
  const event = new NotificationEvent("notificationclick", { notification });
  let work;
  event.waitUntil = (promise) => { work = promise };
  dispatchEvent(event);
  await work;
  return done;
})()`;

/**
 * Connects to the service worker with this scope, such as `http://127.0.0.1:8081/courier/`. It works
 * from a page of the same origin that belongs to no app.
 */
export const pushTo = async (device: BrowserContext, scope: string) => {
  const { origin } = new URL(scope);
  const page = await device.newPage();
  await page.route("**/no-app", (route) => route.fulfill({ contentType: "text/html", body: "" }));
  await page.goto(`${origin}/no-app`);
  const inspector = await device.newCDPSession(page);
  const ids = new Map<string, string>();
  inspector.on("ServiceWorker.workerRegistrationUpdated", ({ registrations }) => {
    for (const { scopeURL, registrationId } of registrations) ids.set(scopeURL, registrationId);
  });
  await inspector.send("ServiceWorker.enable");
  const registrationId = await eventually(() => ids.get(scope));
  const shown = (): Promise<Seen[]> =>
    page.evaluate(async (at) => {
      const all = await (await navigator.serviceWorker.getRegistration(at))?.getNotifications();
      return (all ?? []).map(({ title, body, tag, requireInteraction }) => ({
        title,
        body,
        tag,
        requireInteraction,
      }));
    }, scope);
  const worker = () =>
    eventually(async () => {
      for (const one of device.serviceWorkers()) {
        if ((await one.evaluate("registration.scope").catch(() => "")) === scope) return one;
      }
      return undefined;
    });
  return {
    /**
     * Delivers the decrypted content of a push message, and waits until the worker has shown it.
     * Chromium can lose a notification if the list is read while it is being shown.
     */
    deliver: async (content: object | string) => {
      const data = typeof content === "string" ? content : JSON.stringify(content);
      const running = await worker();
      await running.evaluate(WATCH_SHOWING);
      await inspector.send("ServiceWorker.deliverPushMessage", { origin, registrationId, data });
      await eventually(() => running.evaluate("hasShown"));
    },
    shown,
    /** Waits until the notifications are as wanted, and returns them. */
    until: (isWanted: (all: Seen[]) => boolean) =>
      eventually(() => shown().then((all) => (isWanted(all) ? all : undefined))),
    /** Taps a notification. Returns the address of the window that is opened or focused. */
    tap: async (tag: string): Promise<{ opened?: string; focused?: string }> =>
      (await worker()).evaluate(tapInWorker(tag)),
  };
};
