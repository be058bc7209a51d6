/** Tests the upload of a map in a browser. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { BoundaryChoice } from "../../src/core/schema.ts";
import { STEP_NAMES } from "../stand-in/desk/company.ts";
import { MADE, mapAt, SURVEY } from "../stand-in/desk/map.ts";
import { openingPart } from "../stand-in/desk/opening.ts";
import { deskPart } from "../stand-in/desk.ts";
import { type Part, refuse } from "../stand-in/server.ts";
import { openApps, skip } from "./opened.ts";

test("operator continues an upload, draws the boundary and reloads", { skip }, async (t) => {
  let status = mapAt("receiving", 150_000);
  const offsets: number[] = [];
  const choices: BoundaryChoice[] = [];
  const map: Part = {
    "GET /v1/admin/map": () => status,
    "POST /v1/admin/map/uploads": () => status,
    "POST /v1/admin/map/uploads/{upload}/parts": ({ query }) => {
      offsets.push(Number(query.offset));
      status = mapAt("choosing");
      return { stage: "reading", percent: 0, received: 200_000 };
    },
    "GET /v1/admin/map/uploads/{upload}/survey": () => SURVEY,
    "PUT /v1/admin/map/uploads/{upload}/boundary": ({ body }) => {
      if (!body.leave_restaurants_outside)
        throw refuse(409, "map_refused", { reason: "restaurants_outside", about: "Casa Lejos" });
      choices.push(body);
      status = mapAt("making");
      return { stage: "making", percent: 0, received: 200_000 };
    },
  };
  const { open } = await openApps(t, [{ ...deskPart(), ...openingPart(STEP_NAMES), ...map }]);
  const page = await open("/desk/");
  const press = (name: string) => page.getByRole("button", { name }).click();
  await page.getByLabel("Mobile number or e-mail").fill("operator@marisol.example");
  await page.getByLabel("Password", { exact: true }).fill("correct horse");
  await page.keyboard.press("Enter");
  await page.locator(".opening").getByRole("link", { name: /^Map/ }).click();
  await page.getByText("Choose the same file to continue").waitFor();
  const file = { name: MADE.name, mimeType: "", buffer: Buffer.alloc(200_000) };
  await page.getByLabel("Choose an extract").setInputFiles(file);

  await page.getByLabel("Draw it").check();
  assert.equal(offsets[0], 150_000);
  await press("Add a point");
  await press("Make the map");
  await page.getByText("Casa Lejos").waitFor();
  await press("Leave them outside");
  await page.getByRole("progressbar").waitFor();
  assert.equal(JSON.parse(choices[0]?.geojson ?? "").coordinates[0].length, 10);

  await page.reload();
  await page.getByRole("progressbar", { name: "Making map and roads" }).waitFor();
  // The map changes once more, which the page learns only from a refused tile.
  let hash = "first";
  await page.context().route(/\/v1\/city\b/, async (route) => {
    const city = await (await route.fetch()).json();
    await route.fulfill({
      json: { ...city, map: { hash, levels: [13], attribution: `${hash} map` } },
    });
  });
  await page.context().route(/\/map\/(first|second)\//, (route) => {
    hash = "second";
    const isOld = route.request().url().includes("first");
    return route.fulfill(isOld ? { status: 404, json: { code: "map_unknown" } } : { json: {} });
  });
  status = { ...mapAt(), current: MADE };
  await page.getByText("The map is ready").waitFor();
  await page.getByText("second map").waitFor();
});
