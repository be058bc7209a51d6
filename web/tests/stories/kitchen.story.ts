/** Tests of the kitchen app in a browser. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { hearBells, rings } from "../bells.ts";
import { madeKitchen } from "../stand-in/kitchen.ts";
import { openApps, skip } from "./opened.ts";
import { begin, column, LANDSCAPE, ticket } from "./tablet.ts";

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
  await press("15 min Accept");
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
