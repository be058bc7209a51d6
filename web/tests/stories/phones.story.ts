/** Tests of tracker apps, and of limits that browsers put on pages: hidden, silent, old, insecure. */

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { Page } from "playwright-core";
import type { City } from "../../src/core/schema.ts";
import { eventually } from "../push.ts";
import { directory } from "../stand-in/cities.ts";
import { cityPart } from "../stand-in/city.ts";
import { courierCity } from "../stand-in/courier-city.ts";
import { ORDER_IDS, START } from "../stand-in/deliveries.ts";
import { distFiles } from "../stand-in/dist.ts";
import { reach, TRACKER_KEY } from "../stand-in/reach.ts";
import type { Files, Part } from "../stand-in/server.ts";
import { standIn } from "../stand-in.ts";
import { reopenAndChangeOver } from "./change-over.ts";
import { logIn, newDevice, openApps, skip } from "./opened.ts";
import { returns } from "./returns.ts";

const PHONE = {
  viewport: { width: 390, height: 844 },
  geolocation: { latitude: START.lat, longitude: START.lng },
  permissions: ["geolocation"],
};

/** Behaves like Safari on an iPhone: it has an audio session, and a wake lock only during a tap. */
const IPHONE = `
  navigator.audioSession = { type: "auto" };
  globalThis.locks = 0;
  let isRefusing = true;
  globalThis.allowTaps = () => { isRefusing = false };
  navigator.wakeLock.request = async () => {
    if (isRefusing || !/^(click|pointerup)$/.test(window.event?.type)) throw new Error("no tap");
    locks++;
    return Object.assign(new EventTarget(), { release: async () => { locks-- } });
  };
  const node = () => ({
    connect() {}, disconnect() {}, stop() {}, copyToChannel() {},
    start() { globalThis.playedAs = navigator.audioSession.type },
  });
  globalThis.AudioContext = class {
    state = "running"; currentTime = 0; sampleRate = 8000; destination = {};
    constructor() { globalThis.audio = this }
    become(state) { this.state = state; this.onstatechange?.() }
    async resume() { if (!globalThis.isInCall) this.become("running") }
    async suspend() { this.become("suspended") }
    createBuffer = node; createBufferSource = node;
  };`;

const cityWith = (more: Partial<City>): Part => ({
  "GET /v1/city": (ask) => ({
    ...(cityPart()["GET /v1/city"]?.(ask) as City),
    map: undefined,
    ...more,
  }),
});
const link = (page: Page, name: string) => page.getByRole("link", { name, exact: true });
const addressOf = async (page: Page, name: string) =>
  new URL((await link(page, name).getAttribute("href")) ?? "");

const openCourier = async (t: TestContext, script = "") => {
  const [city, { state, part }] = [courierCity(), reach()];
  const { open, context, node } = await openApps(t, [part, city.part, cityWith({})], PHONE);
  await context.addInitScript({ content: IPHONE + script });
  await context.clock.install();
  const page = await open("/courier/");
  await logIn(page, "courier@marisol.example");
  return { page, city, state, origin: node.url };
};

const startShift = async (page: Page) => {
  await page.getByRole("switch").click();
  await page.getByText("Waiting for offers").waitFor();
};

test("phone: one link sets up a tracker, and the shift starts and stops it", {
  skip,
}, async (t) => {
  // Pages without HTTPS have no clipboard.
  const { page, state, origin } = await openCourier(t, "delete Navigator.prototype.clipboard;");
  await link(page, "Share your location with the screen off").click();
  await page.getByRole("button", { name: "Make a key" }).click();
  const traccar = await addressOf(page, "Set up Traccar Client");
  assert.equal(traccar.href.split("?")[0], "org.traccar.client://config");
  assert.deepEqual(Object.fromEntries(traccar.searchParams), {
    url: `${origin}/v1/track/osmand?city=marisol`,
    id: TRACKER_KEY,
    accuracy: "highest",
    distance: "0",
    interval: "5",
    stop_detection: "false",
  });
  await page.getByText("Enter the settings by hand").click();
  await page.getByRole("button", { name: "Copy: Device identifier" }).click();
  await page.waitForFunction((key) => `${getSelection()}` === key, TRACKER_KEY);

  await page.getByRole("radio", { name: /^OwnTracks/ }).check();
  const own = await addressOf(page, "Set up OwnTracks");
  assert.equal(own.href.split("?")[0], "owntracks:///config");
  const { _type, mode, url, password } = JSON.parse(atob(own.searchParams.get("inline") ?? ""));
  const server = `${origin}/v1/track/owntracks?city=marisol`;
  assert.deepEqual([_type, mode, url, password], ["configuration", 3, server, TRACKER_KEY]);
  await page.getByRole("radio", { name: /^Traccar/ }).check();

  await page.getByText("No signal from it so far.").waitFor();
  state.tracker.heard_at = new Date().toISOString();
  await page.clock.runFor(5_000);
  await page.getByText("Last heard: today").waitFor();
  await link(page, "Shift").click();
  await page.getByText("This saves battery").waitFor();
  assert.equal((await addressOf(page, "Stop Traccar")).href, "org.traccar.client://action/stop");
  await startShift(page);
  assert.equal((await addressOf(page, "Start Traccar")).href, "org.traccar.client://action/start");

  await page.goto(`${origin}/courier/me/tracker`);
  await page.getByRole("button", { name: "Make a new key" }).waitFor();
  await page.getByRole("button", { name: "End the key" }).click();
  await page.getByRole("button", { name: "Make a key" }).waitFor();
  assert.equal(state.tracker.active, false);
});

test("phone: hidden page does not repeat the courier's last position", { skip }, async (t) => {
  const { page, city } = await openCourier(
    t,
    `for (const name of ["getCurrentPosition", "watchPosition"]) {
      const real = navigator.geolocation[name].bind(navigator.geolocation);
      // Unlike a phone, Chromium's imitation cannot measure again, so its position never gets old.
      navigator.geolocation[name] = (found, missed, options) =>
        real((it) => document.hidden || found(it), (it) => document.hidden || missed(it),
          { ...options, maximumAge: Infinity });
    }
    const send = fetch;
    globalThis.sent = 0;
    globalThis.fetch = (url, how) => (url.endsWith("/positions") && sent++, send(url, how));
    globalThis.hide = (value) => {
      Object.defineProperty(document, "hidden", { value, configurable: true });
      document.dispatchEvent(new Event("visibilitychange"));
    };`,
  );
  await startShift(page);
  await eventually(() => city.positions.length > 0);
  await page.evaluate("hide(true)");
  await page.clock.runFor(6_000);
  const before = await page.evaluate<number>("sent");
  for (let times = 0; times < 4; times++) await page.clock.runFor(5_000);
  assert.equal(await page.evaluate("sent"), before);
  await page.evaluate("hide(false)");
  await eventually(() => page.clock.runFor(1_000).then(() => page.evaluate(`sent > ${before}`)));
});

test("phone: courier is warned while the question for the location has no answer", {
  skip,
}, async (t) => {
  const { page } = await openCourier(
    t,
    "navigator.geolocation.getCurrentPosition = navigator.geolocation.watchPosition = () => 0",
  );
  await page.getByRole("switch").click();
  await page.clock.runFor(16_000);
  await page.getByText("Location access is off").waitFor();
});

test("phone: courier's sound leaves music alone, and comes back after a call", {
  skip,
}, async (t) => {
  const { page, city } = await openCourier(t);
  await startShift(page);
  const session = "[audio.state, navigator.audioSession.type]";
  assert.deepEqual(await page.evaluate(session), ["suspended", "ambient"]);
  const warning = page.getByText("turn on the sound for offers");
  assert.equal(await warning.count(), 0);
  await page.evaluate("isInCall = true; audio.become('interrupted')");
  await warning.waitFor();
  await page.evaluate("isInCall = false");
  await warning.waitFor({ state: "detached" });
  city.offer(ORDER_IDS[0] ?? "");
  await page.getByRole("button", { name: "Decline" }).waitFor();
  assert.deepEqual(await page.evaluate(session), ["running", "playback"]);
  await page.getByRole("button", { name: "Decline" }).click();
  await eventually(() => page.evaluate(`${session}.join() === "suspended,ambient"`));
});

test("phone: a tap keeps the courier's screen on", { skip }, async (t) => {
  const { page } = await openCourier(t);
  await startShift(page);
  await link(page, "Check this device").waitFor();
  await page.getByText("Tap the screen once to keep it on.").waitFor();
  await page.evaluate("allowTaps()");
  await page.getByText("Waiting for offers").click();
  await page.getByText("The screen stays on").waitFor();
  assert.equal(await page.evaluate("locks"), 1);
});

test("phone: kitchen on an iPhone rings, and warns until the screen stays on", {
  skip,
}, async (t) => {
  const { open, context } = await openApps(t, [], PHONE);
  await context.addInitScript({ content: IPHONE });
  const page = await open("/kitchen/");
  await logIn(page, "kitchen@marisol.example");
  await page.getByRole("button", { name: "Start the shift" }).click();
  const warning = page.getByRole("button", { name: /The screen may turn off/ });
  await warning.waitFor();
  assert.equal(await page.evaluate("playedAs"), "playback");
  await page.evaluate("allowTaps()");
  await warning.click();
  await warning.waitFor({ state: "detached" });
  assert.equal(await page.evaluate("locks"), 1);
});

test("phone: old browser is told that it is too old", { skip }, async (t) => {
  const { open, context } = await openApps(t);
  await context.addInitScript({ content: "delete AbortSignal.any" });
  await (await open("/app/")).getByText("This browser is too old.").waitFor();
});

test("phone: card form appears after Stripe's script has failed once", { skip }, async (t) => {
  const city = cityWith({ payment: { gateway: "stripe", public_key: "pk_test_1" } });
  const { open, context } = await openApps(t, [city], { serviceWorkers: "block" }, true);
  const body = `window.Stripe = () => ({ elements: () => ({ create: () => ({
    mount: (host) => host.append("Form of Stripe"), destroy() {}, on() {} }) }) })`;
  let attempts = 0;
  await context.route("https://js.stripe.com/**", (route) =>
    attempts++ === 0 ? route.abort() : route.fulfill({ contentType: "text/javascript", body }),
  );
  const page = await open("/app/");
  await returns(page);
  const pay = page.getByRole("link", { name: /2 dishes are in your basket/ });
  await Promise.all([
    page.waitForEvent("requestfailed", (it) => it.url().includes("stripe")),
    pay.click(),
  ]);
  await page.goBack();
  await pay.click();
  await page.getByText("Form of Stripe").waitFor();
});

const allowsStripe = async (page: Page, address: string) =>
  (await page.goto(address))?.headers()["content-security-policy"]?.includes("stripe");

/** Lets the browser look for another worker, and waits until that is installed. */
const update = (page: Page) =>
  eventually(() =>
    page.evaluate(async () => {
      const registration = await navigator.serviceWorker.ready;
      await registration.update().catch(() => undefined);
      return registration.waiting !== null;
    }),
  );

test("phone: new headers replace the stored page, with one reload", { skip }, async (t) => {
  const { open, payByStripe } = await openApps(t, [cityWith({})]);
  const page = await open("/app/");
  await page.evaluate(() => navigator.serviceWorker.ready);
  const [before] = await page.evaluate(() => caches.keys());
  payByStripe(true);
  await update(page);
  await reopenAndChangeOver(page);
  assert.ok((await page.evaluate(() => caches.keys())).some((name) => name !== before));
  assert.equal(await allowsStripe(page, page.url()), true);

  // Another node still has the old headers.
  payByStripe(false);
  await update(page);
  await page.addInitScript("ServiceWorker.prototype.postMessage = () => console.error('again')");
  await page.reload();
  await page.evaluate(async () => void (await navigator.serviceWorker.getRegistrations()));
  await page.locator(".restaurant").first().waitFor();
});

test("phone: page of another city does not get the headers of the first", { skip }, async (t) => {
  const [plain, withStripe] = [distFiles(), distFiles("", true)];
  const files: Files = (path, query) =>
    (query?.get("city") === "ribera" ? withStripe : plain)(path);
  const node = await standIn([directory().part], [files]);
  const device = await newDevice();
  t.after(() => Promise.all([device.close(), node.close()]));
  const page = await device.newPage();
  const inBoth = async () => [
    await allowsStripe(page, `${node.url}/app/?city=ribera`),
    await allowsStripe(page, `${node.url}/app/?city=marisol`),
  ];
  await page.goto(`${node.url}/app/?city=marisol`);
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  assert.deepEqual(await inBoth(), [true, false]);
  await node.close();
  assert.deepEqual(await inBoth(), [true, false], "also without a network");
});
