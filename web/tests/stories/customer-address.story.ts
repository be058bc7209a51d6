/** Tests in a browser that the customer app keeps a house number that the map lacks. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { customerPart } from "../stand-in/customer.ts";
import { unfold } from "../unfold.ts";
import { openApps, skip } from "./opened.ts";
import { returns } from "./returns.ts";

test("typed house number is kept if the map has only the street", { skip }, async (t) => {
  const parts = [customerPart({ step_ms: 3_600_000 })];
  const { open, context } = await openApps(t, parts, { serviceWorkers: "block" });
  const position = { lat: 43.549, lng: -5.918 };
  const data = [{ label: "Avenida de la Paz", detail: "Marisol", kind: "street", position }];
  await context.route(/v1\/places\?/, (route) => route.fulfill({ json: { data } }));
  const page = await open("/app/");
  const choose = async (typed: string) => {
    await page.getByLabel(/^Street(,| and) number/).fill(typed);
    await page.getByRole("button", { name: /^Avenida de la Paz\s*Marisol/ }).click();
  };
  const number = page.getByLabel("House number and floor");
  await returns(page);
  await page.getByRole("link", { name: /2 dishes are in your basket/ }).click();
  for (const house of ["41, 3", "43"]) {
    await unfold(page, "Delivery to");
    await page.getByRole("button", { name: "Change", exact: true }).first().click();
    const lines = `Avenida de la Paz, ${house}`;
    const quote = page.waitForRequest((request) => request.postData()?.includes(lines) ?? false);
    await choose(`Avda. de la Paz ${house}`);
    await quote;
    assert.equal(await number.inputValue(), house);
  }

  await page.goto(`${new URL(page.url()).origin}/app/me/addresses`);
  await page.getByRole("button", { name: "Add an address" }).click();
  await choose("Avenida de la Paz nº 45");
  const address = page.getByLabel("Street, number and floor");
  assert.equal(await address.inputValue(), "Avenida de la Paz 45");
  await page.getByText("The map knows only the street.").waitFor();
  await choose("Avenida de la Paz");
  await page.getByRole("button", { name: "Save", exact: true }).click();
  await address.and(page.locator("[aria-invalid]:focus")).waitFor();
});

test("address is kept at once while the second script is on its way", { skip }, async (t) => {
  const parts = [customerPart({ step_ms: 3_600_000 })];
  const { open, context } = await openApps(t, parts, { serviceWorkers: "block" });
  const position = { lat: 43.549, lng: -5.918 };
  const data = [{ label: "Avenida de la Paz", detail: "Marisol", kind: "street", position }];
  await context.route(/v1\/places\?/, (route) => route.fulfill({ json: { data } }));
  let release = () => {};
  const held = new Promise<void>((resolve) => {
    release = resolve;
  });
  await context.route(/customer-later\.js/, (route) => held.then(() => route.continue()));
  const page = await open("/app/");
  await page.getByLabel(/^Street(,| and) number/).fill("Avda. de la Paz 41, 3");
  await page.getByRole("button", { name: /^Avenida de la Paz\s*Marisol/ }).click();
  const stored = await page.evaluate(() => localStorage.getItem("fd.customer.wish"));
  assert.match(stored ?? "", /"street":"Avenida de la Paz"/);
  assert.doesNotMatch(stored ?? "", /"unit"/);

  release();
  await page.waitForFunction(() => localStorage.getItem("fd.customer.wish")?.includes('"41, 3"'));
});

test("city in the United States has miles, and the house number first", { skip }, async (t) => {
  const parts = [customerPart({ step_ms: 3_600_000 })];
  const { open, context } = await openApps(t, parts, { serviceWorkers: "block" });
  const customs = { distances: "miles_feet", number_first: true, tax_name: "Sales tax" };
  await context.route(/v1\/city$/, async (route) =>
    route.fulfill({ json: { ...(await (await route.fetch()).json()), country: "US", customs } }),
  );
  const position = { lat: 43.549, lng: -5.918 };
  const data = [{ label: "Boston Street", detail: "Marisol", kind: "street", position }];
  await context.route(/v1\/places\?/, (route) => route.fulfill({ json: { data } }));
  const page = await open("/app/");
  await returns(page);
  await page.getByRole("link", { name: /2 dishes are in your basket/ }).click();
  await unfold(page, "Delivery to");
  await page.getByRole("button", { name: "Change", exact: true }).first().click();
  const quote = page.waitForRequest((it) => it.postData()?.includes("2500 Boston Street") ?? false);
  await page.getByLabel("Number and street").fill("2500 Boston St");
  await page.getByRole("button", { name: /^Boston Street\s*Marisol/ }).click();
  await quote;
  await page
    .getByText(/^\d+ ft$/)
    .first()
    .waitFor();
  assert.doesNotMatch(await page.locator("main").innerText(), /VAT/);
});
