/** Tests of the kitchen app in a browser. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { hearBells, rings } from "../bells.ts";
import { logIn, press, shows } from "../city/people.ts";
import { eventually } from "../push.ts";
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

test("ticket counts as printed only when the browser has reported it", { skip }, async (t) => {
  const kitchen = madeKitchen();
  const { open, context } = await openApps(t, [kitchen.part], LANDSCAPE);
  // This browser holds back printing, as WebKit does while a request is open.
  await context.addInitScript("window.prints = 0; window.print = () => prints++");
  const page = await open("/kitchen/");
  await page.clock.install();
  await press(page, "Log in");
  await logIn(page, { login: "kitchen@marisol.example", password: "ramen ramen" });
  await page.getByRole("switch", { name: /Print tickets/ }).click();
  await press(page, "Start the shift");
  const accept = async (number: string) => {
    kitchen.place(number, {});
    await ticket(page, number).getByRole("button", { name: "10 min" }).click();
  };
  const onPaper = async () => {
    await page.emulateMedia({ media: "print" });
    const texts = await page.locator("body > :visible").allInnerTexts();
    await page.emulateMedia({ media: "screen" });
    return texts.map((text) => text.slice(0, 4));
  };
  const printLate = () => page.evaluate("dispatchEvent(new Event('afterprint'))");
  await accept("K7P2");
  await shows(page, "Not printed: K7P2");
  await page.clock.fastForward(120_000);
  assert.deepEqual(await onPaper(), ["K7P2"]);
  // New orders still arrive, and a reload forgets no ticket.
  await accept("P4VE");
  await page.reload();
  await shows(page, "Not printed: K7P2 and P4VE");
  await press(page, "Print");
  await eventually(() => page.evaluate("prints === 2"));
  await printLate();
  await eventually(() => page.evaluate("prints === 3"));
  await printLate();
  await page.getByText("Not printed").waitFor({ state: "detached" });
  // Phones draw the page again after they have reported the end.
  assert.deepEqual(await onPaper(), ["P4VE"]);
  await column(page, "New").click();
  assert.equal(await page.locator(".printout").count(), 0);

  await page.reload();
  await accept("S4TY");
  await shows(page, "Not printed: S4TY");
  await press(page, "Close");
  await page.getByText("Not printed").waitFor({ state: "detached" });
  assert.deepEqual([await page.evaluate("prints"), await onPaper()], [1, ["S4TY"]]);
});
