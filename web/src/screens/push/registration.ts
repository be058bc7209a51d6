/**
 * Finds the service worker that gets the push messages of a city. A registration holds one
 * subscription, for one city's key. The first city uses that of the app, and each further city at
 * the same address gets one with a narrower scope.
 */

import { bytesOf } from "../../core/base64url.ts";
import { hasCities } from "../../core/cities.ts";
import { registerWorker } from "../version.ts";

/** All registrations of the app at `path`. */
export const registrationsOf = async (path: string): Promise<ServiceWorkerRegistration[]> =>
  (await navigator.serviceWorker.getRegistrations()).filter(({ scope }) =>
    scope.startsWith(location.origin + path),
  );

const hasKey = ({ options }: PushSubscription, key: string) =>
  new Uint8Array(options.applicationServerKey ?? new ArrayBuffer(0)).join() === bytesOf(key).join();

/** Waits until a registration has an active worker, which a subscription needs. */
const activated = (registration: ServiceWorkerRegistration): Promise<void> =>
  new Promise((resolve, reject) => {
    const worker = registration.installing ?? registration.waiting;
    const look = () => {
      if (registration.active) resolve();
      else if (!worker || worker.state === "redundant") reject(new Error("no service worker"));
    };
    worker?.addEventListener("statechange", look);
    look();
  });

/** Returns an active registration that has a subscription for this key, or none at all. */
export const registrationFor = async (path: string, city: number, key: string) => {
  const all = await registrationsOf(path);
  const at = (scope: string) => all.find((one) => one.scope === location.origin + scope);
  const narrow = `${path}push/${city}/`;
  const main = at(path) ?? (await registerWorker(path));
  await activated(main);
  const first = await main.pushManager.getSubscription();
  if (first && hasKey(first, key)) return main;
  const isTaken = first !== null && hasCities();
  const chosen = at(narrow) ?? (isTaken ? await registerWorker(path, narrow) : main);
  await activated(chosen);
  // A city that was set up again has another key.
  const held = await chosen.pushManager.getSubscription();
  if (held && !hasKey(held, key)) await held.unsubscribe();
  return chosen;
};
