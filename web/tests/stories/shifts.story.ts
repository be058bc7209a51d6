/** Tests in a browser of the times of shifts, and of the coming hours. */

import { test } from "node:test";
import type { Page } from "playwright-core";
import type { City } from "../../src/core/schema.ts";
import { localOf } from "../../src/core/time/local.ts";
import { iso, MINUTE_MS } from "../../src/core/time/shifts.ts";
import { cityPart } from "../stand-in/city.ts";
import { courierCity } from "../stand-in/courier-city.ts";
import { START } from "../stand-in/deliveries.ts";
import { deskPart } from "../stand-in/desk.ts";
import type { Part } from "../stand-in/server.ts";
import { openApps, skip } from "./opened.ts";

const PHONE = {
  viewport: { width: 390, height: 844 },
  geolocation: { latitude: START.lat, longitude: START.lng },
  permissions: ["geolocation"],
  reducedMotion: "reduce" as const,
};
/** Painting streets takes much time. */
const withoutMap: Part = {
  "GET /v1/city": (ask) => ({ ...(cityPart()["GET /v1/city"]?.(ask) as City), map: undefined }),
};

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name }).first();
const logIn = async (page: Page, name: string) => {
  await page.getByLabel("Mobile number or e-mail").fill(`${name}@marisol.example`);
  await page.getByLabel("Password").fill("correct horse battery");
  await page.keyboard.press("Enter");
};

test("courier names the end of a shift, extends it, and announces the next", {
  skip,
}, async (t) => {
  const { open, context } = await openApps(t, [courierCity().part, withoutMap], PHONE);
  // Without a sound card, Chromium blocks for seconds when a page opens the audio system.
  await context.addInitScript({ content: "delete globalThis.AudioContext" });
  const page = await open("/courier/");
  await button(page, "Log in").click();
  await button(page, "Use a password").click();
  await logIn(page, "courier");
  await page.getByRole("switch").click();
  await button(page, /^Until/).click();
  await button(page, "End of shift").click();
  const start = Date.now();
  const after = (minutes: number) => localOf(iso(start + minutes * MINUTE_MS), "Europe/Madrid");
  await page.getByLabel("Until").fill(after(5)[1]);
  await button(page, "Save").click();
  await page.getByText(`Your shift ends at ${after(5)[1]}`).waitFor();
  await button(page, /Work 30.min longer/).click();
  await button(page, after(35)[1]).waitFor();
  await page.getByText("Your shift ends").waitFor({ state: "detached" });

  await button(page, "Next shift").click();
  await page.getByLabel("Day").fill(after(-2 * 1_440)[0]);
  await page.getByText("Choose a day within").waitFor();
  await page.getByLabel("Day").fill(after(2 * 1_440)[0]);
  await page.getByLabel("From").fill("19:00");
  await page.getByLabel("Until").fill("01:30");
  await page.getByText("On the next day").waitFor();
  await button(page, "Save").click();
  await button(page, "19:00 – 01:30").click();
  await button(page, "Cancel shift").click();
  await button(page, "Not announced").waitFor();
});

test("operator sees a gap, and enters the shift of a courier who fills it", { skip }, async (t) => {
  const page = await (await openApps(t, [deskPart(), withoutMap], PHONE)).open("/desk/");
  await logIn(page, "operator");
  await page.getByRole("link", { name: "2 coming hours lack couriers" }).click();
  await page.getByRole("paragraph").getByText("one courier is missing").waitFor();
  await page.getByRole("row", { name: "6 (2 scheduled) 2 / 3 1 missing" }).waitFor();
  const tiago = page.getByRole("article", { name: "Tiago Sousa" });
  await tiago.getByRole("button", { name: "Next shift" }).click();
  await button(page, "Save").click();
  await page.getByText("There are enough couriers").waitFor();
});
