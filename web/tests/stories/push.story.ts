/** Tests of push messages: switching them on and off, and what the service worker does with one. */

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { Page } from "playwright-core";
import { watch } from "../browser.ts";
import { eventually, fakeSubscriptions, openPushDevice, pushTo, subscriptionsOf } from "../push.ts";
import { directory } from "../stand-in/cities.ts";
import { customerPart } from "../stand-in/customer.ts";
import { distFiles } from "../stand-in/dist.ts";
import { pushKeyOf, reach, SMS_REASON, withPushKey } from "../stand-in/reach.ts";
import type { Part } from "../stand-in/server.ts";
import { standIn } from "../stand-in.ts";
import { unfold } from "../unfold.ts";
import { logIn, openApps, skip } from "./opened.ts";
import { returns } from "./returns.ts";

const PHONE = { viewport: { width: 390, height: 844 } };
const OFFER = {
  id: "ntc_1",
  kind: "courier_offer",
  title: "New delivery",
  text: "€5.40 from Ramen del Puerto",
  language: "en",
  city: "marisol",
  urgent: true,
};

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const isOn = (page: Page) => page.getByText("This device gets notifications").first().waitFor();
const turnOn = async (page: Page) => {
  await button(page, "Turn on notifications").click();
  await isOn(page);
};
const bytesOf = (slug: string) => [...Buffer.from(pushKeyOf(slug), "base64url")];

/** Opens the apps in a browser that can show notifications. */
const openWithPush = async (t: TestContext, more: Part[] = [withPushKey()]) => {
  const { state, part } = reach();
  const node = await standIn([part, ...more], [distFiles()]);
  const { device, close } = await openPushDevice(PHONE);
  const complaints: string[] = [];
  t.after(async () => {
    await close();
    await node.close();
    assert.deepEqual(complaints, []);
  });
  const open = async (path: string) => {
    const page = await device.newPage();
    watch(page, complaints);
    await page.goto(node.url + path);
    return page;
  };
  return { state, open, worker: (scope: string) => pushTo(device, node.url + scope) };
};

test("push to a closed app shows one notification, and a tap opens it", { skip }, async (t) => {
  const { state, open, worker } = await openWithPush(t);
  const page = await open("/courier/");
  await logIn(page, "courier@marisol.example");
  await turnOn(page);
  await page.close();
  const push = await worker("/courier/");

  state.failingReceipts = 1;
  await push.deliver({ ...OFFER, receipt: "proof" });
  const first = { title: OFFER.title, body: OFFER.text, tag: "ntc_1", requireInteraction: true };
  assert.deepEqual(await push.until((all) => all.length > 0), [first]);
  await eventually(() => state.receipts[0]);
  assert.deepEqual(state.receipts, [
    { id: "ntc_1", receipt: "proof", city: "marisol", account: "" },
  ]);

  await push.deliver({ ...OFFER, text: "again" });
  assert.equal((await push.until((all) => all.some(({ body }) => body === "again"))).length, 1);
  await push.deliver({ ...OFFER, id: "ntc_2" });
  await push.until((all) => all.length === 1 && all[0]?.tag === "ntc_2");
  assert.deepEqual(await push.tap("ntc_2"), { opened: "/courier/?city=marisol" });

  await push.until((all) => all.length === 0);
  await push.deliver("{ no JSON");
  await push.until((all) => all[0]?.title === "Courier");
});

test("tap that comes before the page listens still opens its page, once", { skip }, async (t) => {
  const { open, worker } = await openWithPush(t);
  const before = await open("/courier/");
  await logIn(before, "courier@marisol.example");
  await turnOn(before);
  await before.close();
  const push = await worker("/courier/");
  await push.deliver({ ...OFFER, kind: "courier_measured" });
  await push.tap("ntc_1");
  // An iPhone starts the app at its first page.
  const page = await open("/courier/");
  await page.waitForURL(/\/courier\/me\?city=marisol$/);
  assert.equal(
    await page.evaluate(async () => (await (await caches.open("fd-taps")).keys()).length),
    0,
  );
});

test("push is switched on by a tap, renewed, tested, and ended by a logout", {
  skip,
}, async (t) => {
  const { state, open, worker } = await openWithPush(t);
  const page = await open("/app/me");
  await returns(page);
  await page.evaluate(() => navigator.serviceWorker.ready);
  assert.equal(state.registered.length, 0);
  await turnOn(page);
  const keys = { p256dh: "public", auth: "secret" };
  const sent = { endpoint: "https://push.example/send/1", keys, app: "customer" };
  assert.deepEqual(state.registered[0], { ...sent, account: "ana@example.org", city: "marisol" });
  await button(page, "Send me a test").click();
  await page.getByText("The test is on its way.").waitFor();
  assert.deepEqual(state.tested, ["dev_1"]);

  await button(page, "Turn off").click();
  await eventually(async () => !(await subscriptionsOf(page))["/app/"] && state.deleted[0]);
  await turnOn(page);
  const held = { key: bytesOf("marisol"), by: "click" };
  assert.deepEqual(await subscriptionsOf(page), { "/app/": held }, "it is asked for in the tap");

  const before = state.registered.length;
  await page.reload();
  await eventually(() => state.registered.length > before);
  const push = await worker("/app/");
  await push.deliver({ ...OFFER, kind: "order_delivered", urgent: false, order_id: "ord_past" });
  await push.until((all) => all[0]?.requireInteraction === false);
  // The tap changes the address of the page.
  const focused = page.url();
  assert.deepEqual(await push.tap("ntc_1"), { focused });
  await page.waitForURL(/\/app\/order\/ord_past\?city=marisol$/);

  await page.goBack();
  await button(page, "Log out").click();
  await eventually(async () => !(await subscriptionsOf(page))["/app/"]);
  await logIn(page, "ben@example.org");
  await eventually(() => state.registered.at(-1)?.account === "ben@example.org");

  await button(page, "Turn off").click();
  await button(page, "Turn on notifications").waitFor();
  await page.reload();
  await button(page, "Turn on notifications").waitFor();
  assert.deepEqual(await subscriptionsOf(page), {}, "it stays off");
});

test("push of a second city has its own worker, and opens its restaurant", { skip }, async (t) => {
  const { part } = directory();
  const restaurants = [
    { restaurant_id: "res_1", name: "Ramen del Puerto", role: "manager" as const },
    { restaurant_id: "res_2", name: "La Bodega", role: "manager" as const },
  ];
  const me: Part = { "GET /v1/me": ({ account }) => ({ account_id: account, restaurants }) };
  const { state, open, worker } = await openWithPush(t, [withPushKey(part), part, me]);
  const first = await open("/kitchen/?city=marisol");
  await logIn(first, "kitchen@marisol.example");
  await turnOn(first);
  const second = await open("/kitchen/?city=ribera");
  await eventually(() => state.registered.some(({ city }) => city === "ribera"));
  const held = Object.entries(await subscriptionsOf(second)).map(([scope, { key }]) => [
    scope,
    key,
  ]);
  const keys = { "/kitchen/": bytesOf("marisol"), "/kitchen/push/2/": bytesOf("ribera") };
  assert.deepEqual(Object.fromEntries(held), keys);
  const stores = await second.evaluate(() => caches.keys());
  assert.equal(stores.filter((name) => name !== "fd-taps").length, 1);

  await second.close();
  const push = await worker("/kitchen/push/2/");
  await push.deliver({ ...OFFER, kind: "kitchen_new", city: "ribera", restaurant_id: "res_2" });
  await push.until((all) => all.length === 1);
  const { opened = "" } = await push.tap("ntc_1");
  assert.equal(opened, "/kitchen/?city=ribera&restaurant=res_2");
  await (await open(opened)).getByRole("radio", { name: "La Bodega", checked: true }).waitFor();
});

test("push that is refused says how to allow it, and its invitation can be dismissed", {
  skip,
}, async (t) => {
  const { open, context } = await openApps(t, [withPushKey()], PHONE);
  await fakeSubscriptions(context, undefined, "denied");
  const page = await open("/desk/");
  await logIn(page, "operator@marisol.example");
  await button(page, "Not now").click();
  await page.reload();
  await page.locator(".need").first().waitFor();
  assert.equal(await button(page, "Not now").count(), 0);
  await page.getByRole("link", { name: "My account" }).click();
  await button(page, "Turn on notifications").click();
  await page.getByText("Your browser blocks notifications.").waitFor();
});

test("push is offered to a customer who has ordered", { skip }, async (t) => {
  const { open, context } = await openApps(
    t,
    [withPushKey(), customerPart({ step_ms: 300, steps: 1 })],
    PHONE,
  );
  await fakeSubscriptions(context);
  const page = await open("/app/");
  await returns(page);
  await page.getByRole("link", { name: /2 dishes are in your basket/ }).click();
  await unfold(page, "Pay with");
  await page.getByRole("radio", { name: /Cash/ }).check();
  await page.getByRole("button", { name: /^Order and pay/ }).click();
  await page.getByText("Hear about your order").waitFor();
  await turnOn(page);
});

test("desk shows the reason of a provider that refuses a test", { skip }, async (t) => {
  const page = await (await openApps(t, [], PHONE)).open("/desk/city/opening?step=messages");
  await logIn(page, "operator@marisol.example");
  await page.getByRole("link", { name: "Check and test the messages" }).click();
  await page.getByText("Sent today: 37 of at most 500").waitFor();
  const sms = page.getByRole("region", { name: "Text messages" });
  await sms.getByText("Twilio error 20003").waitFor();
  const send = async (to: string) => {
    await sms.getByLabel("Phone number for a test").fill(to);
    await sms.getByRole("button", { name: "Send a test" }).click();
  };
  await send("12");
  await sms.getByText("Enter a phone number with its country code.").waitFor();
  await send("+34600000001");
  await sms.getByRole("alert").getByText(SMS_REASON).waitFor();
  const push = page.getByRole("region", { name: "Notifications" });
  await push.getByRole("button", { name: "Send a test" }).click();
  await push.getByText("The provider (Web Push) has taken the test.").waitFor();
  assert.equal(await page.getByRole("region", { name: "Calls" }).getByRole("button").count(), 0);
});

test("desk's overview leads to a failing provider", { skip }, async (t) => {
  const page = await (await openApps(t, [], PHONE)).open("/desk/");
  await logIn(page, "operator@marisol.example");
  await page.getByRole("link", { name: "1 message channel fails" }).click();
  await page.getByText("Twilio error 20003").waitFor();
});
