/** Tests that no page stays blank: after an error in a page, at the start, or without a script. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { APPS } from "../../../tools/build/apps.ts";
import { hearBells, rings } from "../../bells.ts";
import { openApps, skip } from "../opened.ts";
import { begin, LANDSCAPE } from "../tablet.ts";

const notice = (page: Page) => page.getByRole("heading", { name: "This page cannot be shown" });

/** Lets every format of a time throw, as long as the address of the page matches. */
const breakTimes = (page: Page, path: string) =>
  page.evaluate((broken) => {
    const { prototype } = Intl.DateTimeFormat;
    const { get } = Object.getOwnPropertyDescriptor(prototype, "format") ?? {};
    Object.defineProperty(prototype, "format", {
      get() {
        if (location.pathname === broken) throw new Error("broken format");
        return get?.call(this);
      },
    });
  }, path);

test("kitchen rings on behind a failed board, and opens other pages", { skip }, async (t) => {
  const { open, context, complaints } = await openApps(t, [], LANDSCAPE);
  await hearBells(context);
  const page = await open("/kitchen/");
  await begin(page);
  await page.getByRole("link", { name: "Sold out" }).click();
  await breakTimes(page, "/kitchen/");
  await page.goBack();
  await notice(page).waitFor();
  await rings(page, true);
  await page.getByRole("link", { name: "Back", exact: true }).click();
  await page.getByRole("link", { name: "This tablet" }).first().waitFor();
  assert.equal(await page.locator(".crashed").count(), 0);
  assert.deepEqual([...new Set(complaints.splice(0))], ["broken format"]);
});

test("every app shows a notice after an error at its start", { skip }, async (t) => {
  const { open, context, complaints } = await openApps(t);
  await context.addInitScript(() => {
    CSS.supports = () => {
      throw new Error("broken start");
    };
  });
  for (const { path } of APPS) await notice(await open(path)).waitFor();
  assert.deepEqual(complaints.splice(0), Array(APPS.length).fill("broken start"));
});

test("script or texts that do not load give a notice, and Reload helps", { skip }, async (t) => {
  const { open, context } = await openApps(t, [], { serviceWorkers: "block" });
  const lost = /\/(kitchen|courier\.en|customer-later)\.js/;
  await context.route(lost, (route) => route.abort());
  const [kitchen, courier] = [await open("/kitchen/"), await open("/courier/")];
  const reload = (page: Page) => page.getByRole("link", { name: "Reload" });
  const customer = await open("/app/orders");
  await notice(customer).waitFor();
  await customer.getByRole("navigation").getByRole("link", { name: "Search" }).waitFor();
  for (const page of [kitchen, courier]) await reload(page).waitFor();
  await context.unroute(lost);
  await reload(kitchen).click();
  await kitchen.getByRole("heading", { name: "Start your shift" }).waitFor();
  await courier.getByRole("heading", { name: "Deliver in Marisol" }).waitFor();
  await customer.getByRole("button", { name: "Reload" }).click();
  await customer.getByRole("button", { name: "Log in" }).waitFor();
  for (const page of [kitchen, courier]) assert.equal(await page.locator(".crashed").count(), 0);
});
