/** Tests "Check this device" on devices that work and that fail, and files in an installed app. */

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { BrowserContextOptions, Page } from "playwright-core";
import { hearBells, rungOnce } from "../../bells.ts";
import { fakeSubscriptions } from "../../push.ts";
import { courierCity } from "../../stand-in/courier-city.ts";
import { START } from "../../stand-in/deliveries.ts";
import { reach, withPushKey } from "../../stand-in/reach.ts";
import type { Part } from "../../stand-in/server.ts";
import { logIn, openApps, skip } from "../opened.ts";

const IPAD = "Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) Version/17.6 Safari/605.1.15";
const INSTALLED = `navigator.standalone = true;
  Object.defineProperty(navigator, "maxTouchPoints", { value: 5 });`;

const openAt = async (
  t: TestContext,
  path: string,
  more: Part[],
  look: BrowserContextOptions,
  script: string,
) => {
  const { open, context } = await openApps(
    t,
    path === "courier" ? [...more, courierCity().part] : more,
    {
      viewport: { width: 390, height: 844 },
      ...look,
    },
  );
  await fakeSubscriptions(context);
  await hearBells(context);
  await context.addInitScript({ content: script });
  const page = await open(`/${path}/`);
  await logIn(page, `${path}@marisol.example`);
  await page.getByRole("link", { name: "Check this device" }).click();
  return page;
};

/** Tries a part, answers its question, and waits for the finding. */
const tries = async (page: Page, name: string, finding: RegExp, answer?: "Yes" | "No") => {
  const card = page.getByRole("region", { name });
  await card.getByRole("button", { name: "Try" }).click();
  if (answer) {
    const button = card.getByRole("button", { name: answer, exact: true });
    await button.waitFor();
    await card.getByText("No result yet").waitFor();
    await button.click();
  }
  await card.getByRole("status").filter({ hasText: finding }).waitFor();
};

test("courier tries each part of a phone, and copies the result", {
  skip,
}, async (t) => {
  const { state, part } = reach();
  const geolocation = { latitude: START.lat, longitude: START.lng, accuracy: 12 };
  const permissions = ["geolocation", "clipboard-read", "clipboard-write"];
  const look = { geolocation, permissions, userAgent: "Mozilla/5.0 (Linux; Android 14)" };
  const agreeing = `navigator.storage.persist = async () => true;
    self.locks = 0;
    navigator.wakeLock.request = async () => (locks++, { release: async () => locks-- });`;
  const page = await openAt(t, "courier", [part, withPushKey()], look, agreeing);
  await tries(page, "Sound", /^Works$/, "Yes");
  assert.equal(await rungOnce(page), 1);
  await tries(page, "Notifications", /^WorksA real message/, "Yes");
  assert.deepEqual(state.tested, ["dev_1"]);
  await tries(page, "Location", /^WorksAccurate to 12 m/);
  await tries(page, "Storage", /^WorksA text and a file/);
  await page.getByRole("button", { name: "Copy the result" }).click();
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  assert.match(copied, /^Sound: Works\.\n.*\nScreen stays on: Not tried\.\n.*Android 14/s);
  await tries(page, "Screen stays on", /^No result yet.*stay on\?/);
  assert.equal(await page.evaluate("locks"), 1);
  await tries(page, "Screen stays on", /^Does not work.*screen timeout/, "No");
  assert.equal(await page.evaluate("locks"), 0);
  await page.context().setGeolocation({ ...geolocation, accuracy: 3_000 });
  await tries(page, "Location", /^Does not workAccurate to 3,000 m.*Settings › Apps/);
});

test("installed iPad whose parts fail, hang or lie is told what to change", { skip }, async (t) => {
  const failing = `${INSTALLED}
    navigator.wakeLock.request = async () => ({ released: false, release: async () => {} });
    AudioContext.prototype.resume = () => new Promise(() => {});
    Object.defineProperty(AudioContext.prototype, "state", { value: "interrupted" });
    ServiceWorkerRegistration.prototype.showNotification = async (title) => { self.shown = title };
    self.print = () => {
      self.printed = document.querySelector(".printout").textContent;
      dispatchEvent(new Event("beforeprint"));
    };
    const { put } = IDBObjectStore.prototype;
    IDBObjectStore.prototype.put = function (value, key) {
      if (value instanceof Blob && !self.takesFiles) throw new DOMException("no", "DataCloneError");
      return put.call(this, value, key);
    };
    navigator.storage.persist = async () => false;`;
  const page = await openAt(t, "kitchen", [], { userAgent: IPAD }, failing);
  await tries(page, "Sound", /^Does not work.*silent mode/);
  await tries(page, "Notifications", /^Works in part.*cannot send any yet/, "Yes");
  assert.equal(await page.evaluate("shown"), "Check this device");
  await page.evaluate("Notification.requestPermission = async () => 'denied'; 0");
  await tries(page, "Notifications", /^Does not work.*Settings › Notifications/);
  await tries(page, "Screen stays on", /^Does not work.*Auto-Lock/);
  await tries(page, "Storage", /^Does not work.*not private.*DataCloneError/);
  await page.evaluate("takesFiles = true");
  await tries(page, "Storage", /^Works in part.*space free/);
  await page.evaluate("setItem = Storage.prototype.setItem; Storage.prototype.setItem = null");
  await tries(page, "Storage", /^Does not work.*not private/);
  await page.evaluate(
    "Storage.prototype.setItem = setItem; Blob.prototype.text = () => new Promise(() => {}); 0",
  );
  await tries(page, "Storage", /^Does not work.*did not answer in time/);
  await tries(page, "Printing", /^Does not work.*AirPrint/, "No");
  assert.match(await page.evaluate<string>("printed"), /Test ticket/);
  await tries(page, "Printing", /^Works in part.*did not report/, "Yes");
  await page.evaluate("print = () => dispatchEvent(new Event('afterprint')); 0");
  await tries(page, "Printing", /^WorksIf a dialog/, "Yes");
});

test("installed iPad shares a file after a tap, and keeps it until that works", {
  skip,
}, async (t) => {
  const sharing = `${INSTALLED}
    const refusals = ["AbortError", "NotAllowedError"];
    navigator.canShare = () => true;
    navigator.share = async ({ files: [file] }) => {
      if (refusals.length || !window.event) throw new DOMException("no", refusals.shift());
      self.shared = [file.name, await file.text()];
    };`;
  const archive = { "POST /v1/me/export": () => ({ made_at: "today" }) } as unknown as Part;
  const page = await openAt(t, "courier", [archive], { userAgent: IPAD }, sharing);
  await page.getByRole("link", { name: "Back", exact: true }).click();
  await page.getByRole("button", { name: "Download" }).click();
  const share = page.getByRole("button", { name: "Save or share" });
  await share.click();
  assert.equal(await page.getByText("The file was not saved.").count(), 0);
  await share.click();
  await page.getByText("The file was not saved.").waitFor();
  await share.click();
  await share.waitFor({ state: "detached" });
  assert.deepEqual(await page.evaluate("shared"), ["my-data.json", '{\n  "made_at": "today"\n}']);
});
