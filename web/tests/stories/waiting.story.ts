/** Tests in a browser how a courier takes a waiting delivery, and one that was lost. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { courierCity } from "../stand-in/courier-city.ts";
import { inMinutes, ORDER_IDS, offerOf, START } from "../stand-in/deliveries.ts";
import { type Part, refuse } from "../stand-in/server.ts";
import { openApps, skip } from "./opened.ts";

const [ramen = "", bodega = ""] = ORDER_IDS;
const PHONE = {
  viewport: { width: 390, height: 844 },
  geolocation: { latitude: START.lat, longitude: START.lng },
  permissions: ["geolocation"],
};

const beginShift = async (page: Page) => {
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  await button("Log in").click();
  await button("Use a password").click();
  await page.getByLabel("Mobile number or e-mail").fill("courier@marisol.example");
  await page.getByRole("dialog").getByLabel("Password").fill("correct horse battery");
  await page.keyboard.press("Enter");
  await page.getByRole("switch").click();
};

test("full list of waiting deliveries is loaded less often", { skip }, async (t) => {
  let [length, reads] = [10, 0];
  const part: Part = {
    ...courierCity().part,
    "GET /v1/delivery/{id}/waiting": () => {
      reads++;
      return {
        data: Array.from({ length }, (_, at) => ({ ...offerOf(ramen), order_id: `${at}` })),
      };
    },
  };
  const page = await (await openApps(t, [part], PHONE)).open("/courier/");
  await page.clock.install();
  await beginShift(page);
  const row = (at: number) => page.getByRole("button", { name: "Take it" }).nth(at);
  await row(9).waitFor();
  // Each answer with the courier's work loads the list too.
  let works = 0;
  page.on("response", (it) => {
    if (it.url().includes("/assignments")) works++;
  });
  await page.waitForTimeout(3_000);
  const before = reads;
  await page.clock.fastForward(7_000);
  await page.waitForTimeout(1_000);
  assert.ok(reads - before <= works, `${reads - before} requests`);
  length = 9;
  await page.clock.runFor(30_000);
  await row(9).waitFor({ state: "detached" });
});

test("list in the stream replaces requests until the stream is lost", { skip }, async (t) => {
  const city = courierCity();
  const part: Part = {
    ...city.part,
    "GET /v1/delivery/{id}/waiting": () => ({ data: [] }),
    "POST /v1/delivery/{id}/order/{order_id}/take": () => {
      throw refuse(409, "offer_closed");
    },
  };
  const page = await (await openApps(t, [part], PHONE)).open("/courier/");
  const first = page.waitForResponse(/\/waiting/);
  await beginShift(page);
  await first;
  const rows = page.getByRole("button", { name: "Take it" });
  const assignments = { online: true, offers: [], deliveries: [] };
  const send = (ids: string[]) =>
    city.stream({ index: 1_000_000, assignments, waiting: ids.map((id) => offerOf(id)) });
  // A new stream opens at the start of the shift.
  while ((await rows.count()) === 0) {
    send([ramen]);
    await page.waitForTimeout(200);
  }
  // The stream's first answer may have replaced that state.
  await page.waitForTimeout(500);
  send([ramen]);
  await page.waitForTimeout(500);
  const reads: string[] = [];
  page.on("request", (it) => /waiting|earnings/.test(it.url()) && reads.push(it.url()));
  send([ramen, bodega]);
  await rows.nth(1).waitFor();
  assert.deepEqual(reads, []);
  await rows.first().click();
  await rows.nth(1).waitFor({ state: "detached" });
  city.endStreams();
  await rows.first().waitFor({ state: "detached" });
});

test("assignments are loaded again if an outdated state meets a failure", { skip }, async (t) => {
  const city = courierCity();
  const part: Part = { ...city.part, "GET /v1/delivery/{id}/waiting": () => ({ data: [] }) };
  const page = await (await openApps(t, [part], PHONE)).open("/courier/");
  const first = page.waitForResponse(/\/waiting/);
  await beginShift(page);
  await first;
  await page.waitForTimeout(1_000);
  const assignments = { online: true, offers: [], deliveries: [] };
  await page.route("**/assignments*", (it) => it.fulfill({ status: 400, json: { code: "x" } }));
  city.stream({ index: 1_000_000, assignments, waiting: [] });
  const failed = page.waitForResponse(/\/assignments/);
  city.stream({ index: 1, assignments, waiting: [] });
  await failed;
  await page.waitForTimeout(500);
  const again = page.waitForRequest(/\/assignments/, { timeout: 8_000 });
  city.stream({ index: 1_000_000, assignments, waiting: [] });
  await again;
});

test("courier takes a waiting delivery, and again after a silence", { skip }, async (t) => {
  const city = courierCity();
  let waiting = [bodega, ramen];
  const part: Part = {
    ...city.part,
    "GET /v1/delivery/{id}/waiting": () => ({ data: waiting.map((id) => offerOf(id)) }),
    "POST /v1/delivery/{id}/order/{order_id}/take": ({ path: { order_id } }) => {
      waiting = waiting.filter((id) => id !== order_id);
      if (order_id === bodega) throw refuse(409, "offer_closed");
      city.assign(order_id);
      return { index: 1 };
    },
    "GET /v1/delivery/{id}/order/{order_id}/loss": () => ({
      reason: "silent",
      at: inMinutes(0),
      may_take: true,
    }),
  };
  const page = await (await openApps(t, [part], PHONE)).open("/courier/");
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  await beginShift(page);

  await button("Take it").first().click();
  await page.getByText("Another courier may have been faster.").first().waitFor();
  await button("Take it").nth(1).waitFor({ state: "detached" });
  await button("Take it").click();
  await button("Problem").waitFor();

  city.takeAway(ramen);
  await page.getByText("Your phone sent no location").waitFor();
  city.offer(bodega, 600);
  await page.locator(".offer").getByText("is no longer assigned to you").waitFor();
  city.withdraw(bodega);
  await button("Take it again").click();
  await button("Problem").click();
  await page.getByText("gives back all food that you have not picked up").waitFor();
  const ended = page.waitForResponse(/\/online$/);
  await button("Give back and end my shift").click();
  await ended;
  assert.equal(city.isOnline(), false);
});
