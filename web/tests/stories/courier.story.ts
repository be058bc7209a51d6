/**
 * Tests of the courier app in a browser: a shift, an offer, and all steps of a delivery, with and
 * without a network.
 */

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { Page, Route } from "playwright-core";
import type { City, Courier, Point } from "../../src/core/schema.ts";
import { cityPart } from "../stand-in/city.ts";
import { courierCity } from "../stand-in/courier-city.ts";
import { ORDER_IDS, offerOf, SISTER_ID, START } from "../stand-in/deliveries.ts";
import { type Part, refuse } from "../stand-in/server.ts";
import { placeAt } from "../stand-in/streets.ts";
import { openApps, skip } from "./opened.ts";

const [ramen = "", bodega = ""] = ORDER_IDS;
const PHONE = {
  viewport: { width: 390, height: 844 },
  hasTouch: true,
  geolocation: { latitude: START.lat, longitude: START.lng },
  permissions: ["geolocation"],
};

const logIn = async (page: Page, login = "courier@marisol.example") => {
  await page.getByRole("button", { name: "Log in" }).click();
  await page.getByRole("button", { name: "Use a password" }).click();
  const sheet = page.getByRole("dialog");
  await sheet.getByLabel("Mobile number or e-mail").fill(login);
  await sheet.getByLabel("Password").fill("correct horse battery");
  await sheet.getByRole("button", { name: "Log in" }).click();
};
const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
const sign = async (page: Page) => {
  const field = await page.getByRole("img", { name: "Signature" }).boundingBox();
  const { x = 0, y = 0 } = field ?? {};
  await page.mouse.move(x + 30, y + 30);
  await page.mouse.down();
  await page.mouse.move(x + 200, y + 90, { steps: 8 });
  await page.mouse.up();
};
const say = async (page: Page, digits: string) => {
  for (const digit of digits) await press(page, digit);
};

/**
 * Replaces the audio system and counts the notes. (Without a sound card, Chromium blocks for
 * seconds when a page opens the real one.)
 */
const LOUDSPEAKER = `
  globalThis.notes = 0;
  const node = () => ({
    connect() {}, disconnect() {}, start() { globalThis.notes++ }, stop() {}, copyToChannel() {},
  });
  globalThis.AudioContext = class {
    state = "suspended"; currentTime = 0; destination = {};
    async resume() { this.state = "running" }
    async suspend() { this.state = "suspended" }
    sampleRate = 8000; createBuffer = node; createBufferSource = node;
  };`;
const notes = (page: Page) =>
  page.evaluate(() => (globalThis as unknown as { notes: number }).notes);

/** Replaces the speech synthesis and collects its sentences. */
const VOICE = `
  globalThis.spoken = [];
  speechSynthesis.speak = ({ text }) => globalThis.spoken.push(text);`;
const hears = (page: Page, words: string) =>
  page.waitForFunction(
    (it) => (globalThis as unknown as { spoken: string[] }).spoken.some((one) => one.includes(it)),
    words,
  );
const moveTo = (page: Page, { lat, lng }: Point) =>
  page.context().setGeolocation({ latitude: lat, longitude: lng });

/** City without a map. Painting streets takes much time, and these tests do not need them. */
const plain = cityPart()["GET /v1/city"];
const withoutMap: Part = {
  "GET /v1/city": (ask) => ({ ...(plain?.(ask) as City), map: undefined }),
};

/** Opens the courier app with the fake server of this test. */
const openCourier = async (t: TestContext) => {
  const city = courierCity();
  const apps = await openApps(t, [city.part, withoutMap], PHONE);
  await apps.context.addInitScript({ content: LOUDSPEAKER + VOICE });
  await apps.context.clock.install();
  const page = await apps.open("/courier/");
  return { ...apps, city, page };
};

/** Opens the courier app and starts a shift. */
const onShift = async (t: TestContext) => {
  const opened = await openCourier(t);
  await logIn(opened.page);
  await opened.page.getByRole("switch").click();
  await opened.page.getByText("Waiting for offers").waitFor();
  return opened;
};

test("courier delivers an order step by step", { skip }, async (t) => {
  const { city, page } = await onShift(t);
  city.callReady(ramen);
  city.offer(ramen);
  await page.getByText("€5.40", { exact: true }).waitFor();
  assert.ok((await notes(page)) > 0, "it rings");
  await press(page, "Accept");
  await press(page, "I am at the restaurant");
  await page.getByText("Is everything in the bag?").waitFor();
  await press(page, "I have the food");
  await page.getByText("Ring twice").waitFor();
  await press(page, "I am at the door");
  await press(page, "Yes, I am there");
  await say(page, "1111");
  await press(page, "Delivered");
  await page.getByText("This PIN is wrong. 4 attempts left.").waitFor();
  await say(page, "4711");
  await press(page, "Delivered");
  await page.getByText("Waiting for offers").waitFor();
  const steps = ["accepted", "at_store", "picked_up", "at_door"];
  assert.deepEqual(city.said, [...steps, "delivered pin_wrong", "delivered"]);
});

test("food is shown as ready although an older answer was on its way", { skip }, async (t) => {
  const { city, context, page } = await onShift(t);
  const holdBack = async (route: Route) => {
    const response = await route.fetch();
    city.callReady(ramen);
    // Events arrive in order, so the page has heard "ready" when it shows this offer.
    city.offer(bodega);
    await page.getByRole("button", { name: "Accept", exact: true }).waitFor();
    city.withdraw(bodega);
    await route.fulfill({ response });
  };
  await context.route(`**/v1/order/${ramen}`, holdBack, { times: 1 });
  city.assign(ramen);
  await page.locator(".badge.good").waitFor();
});

test("food is shown as ready although the event was missed", { skip }, async (t) => {
  const { city, page } = await onShift(t);
  city.assign(ramen);
  await press(page, "I am at the restaurant");
  await page.getByText("Is everything in the bag?").waitFor();
  city.endStreams();
  city.callReady(ramen);
  await page.locator(".ask-for .badge.good").waitFor();
});

test("food is shown as ready although the first read after that failed", { skip }, async (t) => {
  const { city, context, page } = await onShift(t);
  city.assign(ramen);
  await press(page, "I am at the restaurant");
  await page.getByText("Is everything in the bag?").waitFor();
  const cutShort = (route: Route) => route.fulfill({ body: "{", contentType: "application/json" });
  await context.route(`**/v1/order/${ramen}`, cutShort, { times: 1 });
  city.callReady(ramen);
  await page.locator(".ask-for .badge.good").waitFor();
});

test("courier hears the next turn and gets a new route after a detour", { skip }, async (t) => {
  const { city, page } = await onShift(t);
  city.offer(ramen);
  await press(page, "Accept");
  const turn = page.getByRole("region", { name: "Next turn" });
  await turn.getByText("Turn right onto Calle de la Sal").waitFor();
  await press(page, "Speak the directions");
  await hears(page, "In 300 metres");
  await moveTo(page, placeAt(-160, -260));
  await turn.getByText("100 m").waitFor();
  await moveTo(page, placeAt(-760, -260));
  await turn.getByText("Turn left onto Calle de la Sal").waitFor();
  await hears(page, "In 500 metres");
});

test("added order is announced, and both are delivered as planned", { skip }, async (t) => {
  const { city, page } = await onShift(t);
  await page.getByRole("link", { name: "Account" }).click();
  await page.getByRole("switch", { name: /^Add orders without asking/ }).click();
  await page.getByRole("switch", { name: /^Add orders without asking/, checked: true }).waitFor();
  await page.getByRole("link", { name: "Shift" }).click();
  for (const order_id of [ramen, SISTER_ID]) city.callReady(order_id);
  city.offer(ramen);
  await press(page, "Accept");
  await page.getByRole("button", { name: "I am at the restaurant" }).waitFor();
  city.assign(SISTER_ID);
  await page.getByText("W4XN was added. Pick it up together with K7P2.").first().waitFor();
  const later = page.getByRole("list", { name: "Stops after this one" });
  await later.getByRole("listitem").nth(1).getByText("Deliver W4XN").waitFor();
  for (const number of ["K7P2", "W4XN"]) {
    await press(page, "I am at the restaurant");
    await page.locator(".order-number", { hasText: number }).waitFor();
    await press(page, "I have the food");
  }
  await page.getByRole("heading", { name: "Calle de los Olmos 9" }).waitFor();
  await press(page, "K7P2");
  await page.getByRole("heading", { name: "Calle del Faro 12" }).waitFor();
  await page.getByRole("region", { name: "Next turn" }).waitFor();
});

test("courier learns of a waiting place, a withdrawal and an exchange", { skip }, async (t) => {
  const { city, page } = await onShift(t);
  city.suggest(bodega);
  await page.clock.fastForward(30_000);
  await page.getByText("Orders are expected near Bodega del Mar").waitFor();
  city.offer(bodega, 600);
  await page.getByRole("button", { name: "Accept" }).waitFor();
  city.withdraw(bodega);
  await page.getByText("The offer for R9TD was withdrawn.").first().waitFor();
  await page.getByText("Waiting for offers").waitFor();
  city.offer(ramen, 600);
  await press(page, "Accept");
  await page.getByRole("button", { name: "I am at the restaurant" }).waitFor();
  city.assign(SISTER_ID, ramen);
  await page.getByText("Pick up W4XN instead of K7P2").first().waitFor();
});

test("all steps of a delivery without a network arrive once", { skip }, async (t) => {
  const { city, node, page, context } = await onShift(t);
  city.callReady(bodega);
  city.offer(bodega);
  await press(page, "Accept");
  await press(page, "I am at the restaurant");
  await page.getByText("Is everything in the bag?").waitFor();
  await page.evaluate(() => navigator.serviceWorker.ready);
  await context.setOffline(true);
  node.cut(true);
  await press(page, "I have the food");
  await page.getByText("One update is waiting to be sent").waitFor();

  await page.reload();
  await page.getByRole("heading", { name: "Paseo del Puerto 3" }).waitFor();
  await press(page, "I am at the door");
  await press(page, "Yes, I am there");
  await press(page, "Old enough");
  await page.getByText("Collect €42.80 in cash").waitFor();
  await press(page, "I have the money");
  await sign(page);
  await press(page, "Delivered");
  await page.getByText("Waiting for offers").waitFor();
  await page.getByText("4 updates are waiting to be sent").waitFor();
  assert.deepEqual(city.said, ["accepted", "at_store"]);

  node.cut(false);
  await context.setOffline(false);
  await city.until(() => city.said.includes("delivered"));
  await page.getByText("waiting to be sent").waitFor({ state: "hidden" });
  const steps = ["accepted", "at_store", "picked_up", "at_door"];
  assert.deepEqual(city.said, [...steps, "signature image/png", "delivered"]);
});

test("write of a closing page does not wait for a busy service worker", { skip }, async (t) => {
  const { city, page, context } = await onShift(t);
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  city.offer(bodega, 600);
  const [worker] = context.serviceWorkers();
  assert.ok(worker);
  await worker.evaluate(`self.methods = new Set();
    addEventListener("fetch", ({ request }) => methods.add(request.method));`);
  await press(page, "Accept");
  await city.until(() => city.said.includes("accepted"));
  await page.evaluate(() => fetch("/v1/city").then(() => undefined));
  assert.deepEqual(await worker.evaluate("[...methods]"), ["GET"]);
});

test("positions of a ride without a network arrive in one request", { skip }, async (t) => {
  const { city, context, page } = await onShift(t);
  await city.until(() => city.rides.length > 0);
  await context.setOffline(true);
  await page.getByText("You are offline").waitFor();
  const before = city.rides.length;
  await page.clock.runFor(20_000);
  await context.setOffline(false);
  await city.until(() => city.rides.slice(before).some((count) => count > 1));
});

test("phone outside the city shows the position that the server knows", { skip }, async (t) => {
  const city = courierCity();
  let position: Point | undefined;
  const elsewhere: Part = {
    ...city.part,
    "POST /v1/delivery/{id}/positions": () => {
      throw refuse(422, "field_invalid");
    },
    "GET /v1/delivery/{id}": (ask) => {
      const courier = city.part["GET /v1/delivery/{id}"]?.(ask) as Courier;
      return { ...courier, position, age_ms: position && 0 };
    },
  };
  const { open, context } = await openApps(t, [elsewhere, withoutMap], PHONE);
  await context.clock.install();
  const page = await open("/courier/");
  await logIn(page);
  await page.getByRole("switch").click();
  const outside = page.getByText("You are outside Marisol");
  await outside.waitFor();
  const me = page.getByRole("img", { name: "You are here" });
  assert.equal(await me.count(), 0);
  position = START;
  await page.clock.fastForward(5_000);
  await me.waitFor();
  await outside.waitFor({ state: "hidden" });
});

test("rejected step is shown with its reason", { skip }, async (t) => {
  const { city, page, context } = await onShift(t);
  city.callReady(ramen);
  city.offer(ramen);
  await press(page, "Accept");
  await page.getByRole("button", { name: "I am at the restaurant" }).waitFor();
  await context.setOffline(true);
  await press(page, "I am at the restaurant");
  await press(page, "I have the food");
  city.takeAway(ramen);
  await context.setOffline(false);
  const card = page.getByRole("alert");
  await card.getByText("Another courier has this delivery now.").waitFor();
  await card.getByRole("button", { name: "OK" }).click();
  await card.waitFor({ state: "hidden" });
  await page.getByText("Waiting for offers").waitFor();
});

test("if nobody opens after two attempts and a wait, the food is returned", { skip }, async (t) => {
  const { city, page, context } = await openCourier(t);
  city.standAtDoor(ramen, 9);
  await logIn(page);
  await press(page, "Nobody answers the door");
  const sheet = page.getByRole("dialog");
  const end = sheet.getByRole("button", { name: "Nobody came" });
  assert.ok(await end.isDisabled());
  await sheet.getByRole("button", { name: "I have tried" }).click();
  await sheet.getByText("Attempts:").waitFor();
  await sheet.getByRole("button", { name: "I have tried" }).click();
  await sheet.getByText("Your position is not near the door.").waitFor();
  assert.ok(await end.isDisabled());
  const door = offerOf(ramen).drop.point;
  await context.setGeolocation({ latitude: door.lat, longitude: door.lng });
  await end.click();
  await press(page, "I am on my way back");
  await say(page, "0815");
  await press(page, "I have returned the food");
  await page.getByRole("switch").waitFor();
  assert.deepEqual(city.said, ["contact", "contact", "failed", "returning", "returned"]);
});

test("new courier applies and can work after the approval", { skip }, async (t) => {
  const { city, page } = await openCourier(t);
  await page.getByRole("link", { name: "Become a courier" }).click();
  await page.getByLabel("Car", { exact: true }).check();
  await press(page, "Send the application");
  await page.getByLabel("Mobile number or e-mail").fill("marta@new.example");
  await press(page, "Send code");
  await page.getByLabel(/Six-digit code/).fill("123456");
  await page.getByLabel(/Six-digit code/).press("Enter");
  await page.getByLabel("Your name").fill("Marta");
  await press(page, "Create account");
  await page.getByText("We are reviewing your application").waitFor();
  city.reject("No cars in the old town");
  await page.getByText("No cars in the old town").waitFor();
  await page.getByLabel("Scooter").check();
  await press(page, "Apply again");
  await page.getByText("We are reviewing your application").waitFor();
  city.approve();
  await page.getByRole("switch").waitFor();
  assert.ok(await page.getByLabel("Scooter").isChecked());
});

test("delivery can be completed with the keyboard alone", { skip }, async (t) => {
  const { city, page } = await openCourier(t);
  await logIn(page);
  const go = async (role: "button" | "switch", name: string) => {
    const wanted = page.getByRole(role, { name });
    await wanted.waitFor();
    await page.keyboard.press("Tab");
    while (!(await wanted.evaluate((it) => it === document.activeElement))) {
      await page.keyboard.press("Tab");
    }
    await page.locator(":focus:not([aria-disabled])").waitFor();
    await page.keyboard.press("Enter");
  };
  await go("switch", "Off shift");
  await page.getByText("Waiting for offers").waitFor();
  city.callReady(ramen);
  city.offer(ramen);
  for (const step of [
    "Accept",
    "I am at the restaurant",
    "I have the food",
    "I am at the door",
    "Yes, I am there",
  ]) {
    await go("button", step);
  }
  await page.getByText("Ask for the PIN").waitFor();
  await page.keyboard.type("4711");
  await go("button", "Delivered");
  await page.getByText("Waiting for offers").waitFor();
  assert.equal(city.said.at(-1), "delivered");
});
