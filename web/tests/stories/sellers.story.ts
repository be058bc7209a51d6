/** Tests in a browser how operators take the usual tax rates, and serve a former company. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { checklistOf } from "../stand-in/desk/company.ts";
import { restaurants } from "../stand-in/desk/made.ts";
import { deskPart } from "../stand-in/desk.ts";
import type { Part } from "../stand-in/server.ts";
import { logIn, openApps, skip } from "./opened.ts";

const restaurant_id = restaurants[0]?.restaurant_id ?? "";
const until = "2026-03-01T12:00:00Z";
const companies = [
  { payee: restaurant_id, restaurant_id, legal_name: "Alba S.L.", vat_id: "ES1", until },
  { payee: "res_berg", restaurant_id, legal_name: "Berg S.A.", vat_id: "ES2" },
];
const list = checklistOf(["taxes", "seller"]);
const sold: Part = {
  "GET /v1/opening": () => list,
  "GET /v1/admin/taxes": () => ({
    version: 1,
    now: { included: true, classes: { standard: 100_000 } },
  }),
  "PUT /v1/admin/taxes": () => ({ version: 2 }),
  "GET /v1/admin/payout-accounts/{owner}": () => ({
    owner: restaurant_id,
    can_connect: false,
    has_own_commission: false,
    companies,
  }),
};

test("operator takes the usual rates and enters a former company's account", {
  skip,
}, async (t) => {
  const { open, node } = await openApps(t, [sold, deskPart()], {
    viewport: { width: 1_440, height: 900 },
  });
  const page = await open("/desk/city/opening?step=seller");
  const nextPut = () => page.waitForRequest((request) => request.method() === "PUT");
  await logIn(page, "operator@marisol.example");
  await page.getByText(/Services in your country usually have 21/).waitFor();
  await page.goto(`${node.url}/desk/city/opening?step=taxes`);
  await page.getByText(/As of 1 January 2026/).waitFor();
  const rates = nextPut();
  await page.getByRole("button", { name: "Use these rates" }).click();
  assert.deepEqual((await rates).postDataJSON(), list.usual_taxes?.taxes);

  await page.goto(`${node.url}/desk/people/work/res_berg`);
  const former = page.getByRole("heading", { name: /^Alba S.L., until/ }).locator("..");
  await former.getByRole("button", { name: /bank account/i }).click();
  await page.getByLabel(/holder/i).fill("Alba");
  await page.getByLabel("IBAN").fill("ES9121000418450200051332");
  const account = nextPut();
  await page.keyboard.press("Enter");
  assert.match((await account).url(), new RegExp(`${restaurant_id}\\?.*former=true`));
  await page.goto(`${node.url}/desk/money/papers?restaurant=${restaurant_id}`);
  const papers = page.waitForRequest(/papers\?.*payee=res_berg/);
  await page.getByLabel("Company").selectOption("Berg S.A.");
  await papers;
});
