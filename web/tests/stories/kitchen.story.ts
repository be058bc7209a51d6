/** Tests of the kitchen app in a browser, with two tablets of one restaurant. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { hearBells, rings, rungOnce } from "../bells.ts";
import { madeKitchen } from "../stand-in/kitchen.ts";
import { openApps, skip } from "./opened.ts";

const LANDSCAPE = { viewport: { width: 1280, height: 800 } };
/** Maximum time during which two tablets may show different states. */
const SECOND_MS = 1_000;

const begin = async (page: Page) => {
  await page.getByRole("button", { name: "Log in" }).click();
  await page.getByRole("button", { name: "Use a password" }).click();
  await page.getByLabel("Mobile number or e-mail").fill("kitchen@marisol.example");
  await page.getByLabel("Password").fill("ramen ramen");
  await page.getByLabel("Password").press("Enter");
  await page.getByRole("button", { name: "Start the shift" }).click();
  await page.getByRole("heading", { name: "New" }).waitFor();
};
const ticket = (page: Page, number: string) =>
  page.getByRole("article", { name: `Order ${number}` });
const column = (page: Page, name: string) => page.getByRole("region", { name });

test("two tablets ring for an order, and both stop when one accepts it", { skip }, async (t) => {
  const kitchen = madeKitchen();
  const { open, context } = await openApps(t, [kitchen.part], LANDSCAPE);
  await hearBells(context);
  const one = await open("/kitchen/");
  await begin(one);
  assert.equal(await rungOnce(one), 1, "a test");
  const other = await open("/kitchen/");
  // The shift continues in this browser. Any tap allows the page to play sounds again.
  await other.getByRole("button", { name: /The sound is off/ }).click();
  await rings(one, false);

  kitchen.place("K7P2", { note: "Soy alérgica a los cacahuetes" });
  await Promise.all([rings(one, true), rings(other, true)]);
  await ticket(one, "K7P2").getByText("Allergy:").waitFor();

  await ticket(one, "K7P2").getByText("Tonkotsu ramen").click();
  await Promise.all([rings(one, false), rings(other, false)]);

  await ticket(one, "K7P2").getByRole("button", { name: "20 min" }).click();
  await column(one, "Preparing").getByText("K7P2").waitFor();
  await column(other, "Preparing").getByText("K7P2").waitFor({ timeout: SECOND_MS });
  await ticket(other, "K7P2").getByRole("button", { name: "Ready", exact: true }).click();
  await column(other, "Ready").getByText("K7P2").waitFor();
  await column(one, "Ready").getByText("K7P2").waitFor({ timeout: SECOND_MS });
});

test("order can be accepted and handed over with the keyboard alone", { skip }, async (t) => {
  const kitchen = madeKitchen();
  const { open } = await openApps(t, [kitchen.part], LANDSCAPE);
  const page = await open("/kitchen/");
  const press = async (name: string) => {
    const button = page.getByRole("button", { name, exact: true });
    await button.focus();
    await page.keyboard.press("Enter");
  };
  await press("Log in");
  await press("Use a password");
  await page.getByLabel("Mobile number or e-mail").and(page.locator(":focus")).waitFor();
  await page.keyboard.type("kitchen@marisol.example");
  await page.keyboard.press("Tab");
  await page.keyboard.type("ramen ramen");
  await page.keyboard.press("Enter");
  await press("Start the shift");
  await page.getByRole("heading", { name: "New" }).waitFor();
  kitchen.place("P4VE", { fulfilment: "pickup", delivery_state: null });
  await ticket(page, "P4VE").waitFor();
  await press("15 min");
  await press("Start");
  await press("Ready");
  await press("Hand over");
  await page.getByRole("heading", { name: "Hand over order P4VE" }).waitFor();
  await page.keyboard.type("111111");
  await page.getByText("This PIN is wrong").waitFor();
  await page.keyboard.type("042137");
  await ticket(page, "P4VE").waitFor({ state: "detached" });
});

test("tablet sounds an alarm after a minute without a connection", { skip }, async (t) => {
  const kitchen = madeKitchen();
  const { open, context, node } = await openApps(t, [kitchen.part], LANDSCAPE);
  await hearBells(context);
  const page = await open("/kitchen/");
  await begin(page);
  await page.clock.install();
  await page.reload();
  // Any tap allows the page to play sounds again, if the browser has not done so by itself.
  await page.getByText("No new orders").click();
  await node.close();
  // The clock advances second by second, because a jump would mean that the tablet was asleep.
  await page.clock.runFor(66_000);
  await page.getByText(/No connection since/).waitFor();
  await rings(page, true);
  await page.getByRole("button", { name: "Stop the alarm" }).click();
  await rings(page, false);
  await page.getByText(/No connection since/).waitFor();
});

test("tablet without sound works and shows a warning", { skip }, async (t) => {
  const kitchen = madeKitchen();
  const { open, context } = await openApps(t, [kitchen.part], LANDSCAPE);
  await context.addInitScript(() => {
    Object.assign(window, { AudioContext: undefined });
  });
  const page = await open("/kitchen/");
  await begin(page);
  await page.getByText("This tablet plays no sound.").waitFor();
  kitchen.place("K7P2", {});
  await ticket(page, "K7P2").getByRole("button", { name: "10 min" }).click();
  await column(page, "Preparing").getByText("K7P2").waitFor();
});

test("one tablet prints each ticket once on paper of 72 mm", { skip }, async (t) => {
  const kitchen = madeKitchen();
  const { open, context } = await openApps(t, [kitchen.part], LANDSCAPE);
  await context.addInitScript(() => {
    // Nobody can close the print dialog here, so the test ends the printing itself.
    const prints = { count: 0 };
    Object.assign(window, { prints, print: () => prints.count++ });
  });
  const page = await open("/kitchen/");
  await page.getByRole("button", { name: "Log in" }).click();
  await page.getByRole("button", { name: "Use a password" }).click();
  await page.getByLabel("Mobile number or e-mail").fill("kitchen@marisol.example");
  await page.getByLabel("Password").fill("ramen ramen");
  await page.getByLabel("Password").press("Enter");
  await page.getByRole("switch", { name: /Print tickets/ }).click();
  await page.getByRole("button", { name: "Start the shift" }).click();
  kitchen.place("K7P2", { note: "Soy alérgica a los cacahuetes" });
  await ticket(page, "K7P2").getByRole("button", { name: "10 min" }).click();
  const printed = (count: number) =>
    page.waitForFunction(
      (wanted) => (window as unknown as { prints: { count: number } }).prints.count === wanted,
      count,
    );
  await printed(1);
  const pdf = (await page.pdf({ preferCSSPageSize: true })).toString("latin1");
  const [, width = "0"] = /\/MediaBox \[0 0 ([\d.]+)/.exec(pdf) ?? [];
  assert.equal(Math.round((Number(width) * 25.4) / 72), 72);
  await page.evaluate(() => window.dispatchEvent(new Event("afterprint")));
  await page.locator(".paper").waitFor({ state: "detached" });
  await page.reload();
  await column(page, "Preparing").getByText("K7P2").waitFor();
  await printed(0);
});

test("sold-out dish is shown on every tablet, and a menu can be imported from a file", {
  skip,
}, async (t) => {
  const kitchen = madeKitchen();
  const { open } = await openApps(t, [kitchen.part], LANDSCAPE);
  const one = await open("/kitchen/");
  await begin(one);
  const other = await open("/kitchen/stock");
  await one.getByRole("link", { name: /Sold out/ }).click();
  const gyoza = { name: /Gyoza, 6 piezas Available/ };
  await other.getByRole("button", gyoza).waitFor();
  await one.getByRole("button", gyoza).click();
  await one.getByRole("button", { name: /Gyoza, 6 piezas Sold out/ }).waitFor();
  await other
    .getByRole("button", { name: /Gyoza, 6 piezas Sold out/ })
    .waitFor({ timeout: SECOND_MS });

  await one.getByRole("link", { name: "Menu", exact: true }).click();
  await one.getByRole("link", { name: "Import", exact: true }).click();
  const file = { name: "carta.csv", mimeType: "text/csv", buffer: Buffer.from("Plato;Precio") };
  await one.locator("input[type=file]").setInputFiles(file);
  await one.getByText("2 cells need a correction").waitFor();
  await one.getByText("4 dishes have no allergen statement").waitFor();
  await one.getByText(/columns were not read: .?Precio terraza/).waitFor();
  await one.getByText("may be about prices").waitFor();
  await one.getByRole("row", { name: /Cerveza.*Vegan.*18.*drinks.*gluten.*Not stated/ }).waitFor();
  await one.getByRole("button", { name: /valid dishes/ }).click();
  await one.getByRole("heading", { name: "Menu", exact: true }).waitFor();
});
