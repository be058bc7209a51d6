/** Tests of the kitchen app on an owner's phone. */

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { hearBells, rings } from "../bells.ts";
import { logIn, press, shows } from "../city/people.ts";
import { madeKitchen } from "../stand-in/kitchen.ts";
import { openApps, skip } from "./opened.ts";

const begin = async (t: TestContext, path: string) => {
  const kitchen = madeKitchen();
  const { open, context } = await openApps(t, [kitchen.part], {
    viewport: { width: 390, height: 844 },
  });
  await hearBells(context);
  const page = await open(path);
  await press(page, "Log in");
  await logIn(page, { login: "kitchen@marisol.example", password: "ramen ramen" });
  return { kitchen, page };
};

test("owner manages without a shift, and no invalid field is saved", { skip }, async (t) => {
  const { kitchen, page } = await begin(t, "/kitchen/coupons");
  const sent: { budget?: number; hours?: object }[] = [];
  page.on("request", (request) => {
    if (request.postData() && /coupons|hours/.test(request.url()))
      sent.push(request.postDataJSON());
  });
  await press(page, "Create a coupon");
  await page.getByLabel("Code", { exact: true }).fill("LUNCH10");
  await page.getByLabel("Budget").fill("lots");
  await press(page, "Save");
  await page.getByLabel("Budget").fill("1,000.00");
  await press(page, "Save");
  await shows(page, "This code is taken.");
  await page.getByLabel("Code", { exact: true }).fill("DINNER");
  await press(page, "Save");
  const card = page.getByRole("listitem").filter({ hasText: "DINNER" });
  await card.getByRole("button", { name: "End" }).click();
  await shows(card, "Ended");
  assert.deepEqual(
    sent.splice(0).map(({ budget }) => budget),
    [100_000, 100_000, undefined],
  );

  await page.getByRole("link", { name: "Back" }).click();
  await page.getByRole("link", { name: "Opening hours" }).click();
  const closes = page.getByLabel("To", { exact: true }).first();
  await closes.fill("");
  await press(page, "Save");
  await closes.fill("02:00");
  await shows(page, "Ends on the next day");
  await press(page, "Use for every day");
  await press(page, "Save");
  await shows(page, "The next two weeks");
  assert.equal(sent.length, 1);
  assert.equal(JSON.stringify(sent[0]?.hours).match(/-02:00/g)?.length, 7);
  assert.equal(kitchen.streams.size, 0);
});

test("cancellation rings until it is confirmed, also after a reload", { skip }, async (t) => {
  const { kitchen, page } = await begin(t, "/kitchen/");
  await press(page, "Start the shift");
  const order = kitchen.place("K7P2");
  await press(page, "10 min Accept");
  await rings(page, false);
  kitchen.cancel(order);
  await rings(page, true);
  await page.reload();
  await page.getByText("Order K7P2 · Cancelled").click();
  await rings(page, true);
  await press(page, "Got it");
  await rings(page, false);
  await page.getByText("K7P2").waitFor({ state: "detached" });
  await page.getByRole("link", { name: "Manage" }).click();
  await page.getByRole("link", { name: "Past orders" }).click();
  await press(page, /K7P2/);
  await shows(page.getByRole("dialog"), "Wrong address.", "Tonkotsu ramen");
});
