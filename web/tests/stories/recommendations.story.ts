/** Tests in a browser that recommended dishes fill a basket, and respect avoided allergens. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { recommendationsPart } from "../stand-in/customer/recommendations.ts";
import { openApps, skip } from "./opened.ts";

const PHONE = { viewport: { width: 390, height: 844 }, serviceWorkers: "block" } as const;

test("recommended dishes are added from first page, menu and basket", { skip }, async (t) => {
  const { open, node } = await openApps(t, [recommendationsPart()], PHONE);
  const page = await open("/app/");
  const add = (dish: string) => page.locator(".shelf li", { hasText: dish }).locator(".shelf-add");
  await add("Gyoza").click();
  await page.locator("#dish-dsh_gyoza .count").waitFor();
  await add("Tonkotsu").click();
  await page.getByRole("dialog", { name: "Tonkotsu ramen" }).waitFor();

  await page.goto(`${node.url}/app/r/res_1/pay`);
  await page.getByRole("heading", { name: "Goes well with this" }).waitFor();
  // The answer names all dishes, as if it were older than the basket and the menu.
  for (const dish of ["Gyoza", "Shoyu", "beer"]) assert.equal(await add(dish).count(), 0, dish);
  const asked = page.waitForRequest(/recommendations.*with=dsh_gyoza.*dsh_edamame/);
  await add("Edamame").click();
  await asked;
  await add("Edamame").waitFor({ state: "detached" });

  await page.evaluate(() =>
    localStorage.setItem("fd.customer.avoid", '{"allergens":["gluten"],"diets":[]}'),
  );
  await Promise.all([page.waitForRequest(/recommendations.*without=gluten/), page.reload()]);
  await page.locator(".shelf").waitFor();
  assert.equal(await add("Tonkotsu").count(), 0);
});
