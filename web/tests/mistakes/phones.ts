/** German phones at real nodes. */

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { Devices, type Login, PHONE } from "../city/devices.ts";
import { KITCHEN } from "../city/people.ts";
import { fill, press } from "./german.ts";

export const devices = new Devices();
let pictures = 0;

export const sheet = (page: Page) => page.getByRole("dialog").last();
export const closed = (page: Page) => sheet(page).waitFor({ state: "detached" });

/** Checks that a page fits the phone, and saves it in the folder `FD_PICTURES`. */
export const look = async (page: Page) => {
  const folder = process.env.FD_PICTURES;
  if (folder) await page.screenshot({ path: `${folder}/step-${++pictures + 100}.png` });
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390, page.url());
  const cut = await page
    .locator(".button")
    .evaluateAll((all) =>
      all.filter((it) => it.scrollWidth > it.clientWidth).map((it) => it.textContent),
    );
  assert.deepEqual(cut, []);
};

export const open = async (address: string) => {
  const page = await devices.open(address, { ...PHONE, locale: "de-DE", geolocation: KITCHEN });
  page.on("response", (answer) => {
    if (answer.status() === 404) devices.complaints.push(`404 for ${answer.url()}`);
  });
  return page;
};

export const logIn = async (page: Page, { login, password }: Login) => {
  if (!page.url().includes("/desk/")) await press(page, "Use a password");
  await fill(sheet(page), "Mobile number or e-mail", login);
  await fill(sheet(page), "Password", password);
  await press(sheet(page), "Log in");
  await closed(page);
};
