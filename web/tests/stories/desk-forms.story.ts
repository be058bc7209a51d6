/** Tests of the desk's forms and searches, on a phone. */

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { Locator, Page } from "playwright-core";
import type { Coupon, CouponTerms, Order } from "../../src/core/schema.ts";
import { orders } from "../stand-in/desk/made.ts";
import { coupons } from "../stand-in/desk/terms.ts";
import { deskPart } from "../stand-in/desk.ts";
import type { Part } from "../stand-in/server.ts";
import { openApps, skip } from "./opened.ts";

const PHONE = { viewport: { width: 390, height: 844 }, reducedMotion: "reduce" } as const;

const openDesk = async (t: TestContext, path: string, part: Part = {}) => {
  const { open } = await openApps(t, [part, deskPart()], PHONE);
  const page = await open(`/desk/${path}`);
  await page.getByLabel("Mobile number or e-mail").fill("operator@marisol.example");
  await page.getByLabel("Password", { exact: true }).fill("correct horse");
  await page.keyboard.press("Enter");
  await page.getByRole("link", { name: "My account" }).waitFor();
  return page;
};

const press = (within: Page | Locator, name: string) =>
  within.getByRole("button", { name, exact: true }).click();

/** Presses a button, which must only lead back to the invalid field. */
const isStopped = async (within: Page | Locator, name: string, field: Locator) => {
  await press(within, name);
  await field.and(within.locator("[aria-invalid]:focus")).waitFor();
};

test("red field stops a coupon, and only the chosen restaurant pays", { skip }, async (t) => {
  const saved: CouponTerms[] = [];
  const page = await openDesk(t, "city/coupons", {
    "POST /v1/admin/coupons": ({ body }) => {
      saved.push(body);
      return coupons[0] as Coupon;
    },
  });
  await press(page, "Add a coupon");
  const sheet = page.getByRole("dialog");
  await sheet.getByLabel("Code").fill("MONDAY");
  await sheet.getByLabel("Start date").fill("2031-03-02");
  await sheet.getByLabel("Budget").pressSequentially("1.000");
  await sheet.getByLabel("Budget").press("Enter");
  for (const [label, wrong, right] of [
    ["Budget", "1.000", "1,000"],
    ["Discount (%)", "", "12,5 %"],
    ["Until", "2031-03-01", "2031-03-02"],
    ["Start date", "0031-03-02", ""],
  ] as const) {
    const field = sheet.getByLabel(label);
    await field.fill(wrong);
    await isStopped(sheet, "Add a coupon", field);
    await field.fill(right);
  }
  await sheet.getByLabel("Start date").pressSequentially("03");
  await press(sheet, "Add a coupon");
  await sheet.getByLabel("Start date").fill("2031-03-01");
  await sheet.getByRole("radio", { name: "restaurant" }).check();
  assert.ok(await sheet.getByRole("button", { name: "Add a coupon" }).isDisabled());
  await sheet.getByRole("checkbox").first().check();
  await press(sheet, "Add a coupon");
  await sheet.waitFor({ state: "detached" });
  assert.deepEqual(
    saved.map(({ budget, gives, restaurants }) => [budget, gives, restaurants?.length]),
    [[100_000, { percent: { millionths: 125_000 } }, 1]],
  );
});

test("red field of a setting is neither saved nor hidden", { skip }, async (t) => {
  const page = await openDesk(t, "city/zones");
  const base = page.getByLabel("Base fee");
  await base.fill("2.55");
  await base.press("5");
  for (const name of ["Harbour", "Add a zone", "Apply changes"]) await isStopped(page, name, base);
  await press(page, "Discard changes");
  assert.equal(await base.inputValue(), "1.99");

  await page.getByRole("link", { name: "Prices and sales" }).click();
  await page.getByRole("link", { name: "Fees" }).click();
  await press(page, "Add busy hours");
  const monday = page.getByLabel("Mon", { exact: true }).last();
  await monday.fill("18:00-25:00");
  await page.getByRole("button", { name: "Remove" }).first().click();
  await isStopped(page, "Apply changes", monday);
});

test("old order is found by its number, and its entries in a period", { skip }, async (t) => {
  const old = orders[120] as Order;
  const searches: unknown[] = [];
  const page = await openDesk(t, `find?q=%23${old.number}`, {
    "GET /v1/admin/orders": ({ query: { cursor = "0" } }) =>
      cursor === "25"
        ? { data: [old], has_more: false }
        : { data: [], has_more: true, next_cursor: `${Number(cursor) + 1}` },
    "GET /v1/admin/audit/find": ({ query: { subject, from, newest_first } }) => {
      searches.push([subject, from, newest_first]);
      return { data: [], has_more: false };
    },
  });
  await page.getByRole("heading", { name: `Order ${old.number}` }).waitFor();
  await page.getByRole("link", { name: "City" }).click();
  await page.getByRole("link", { name: "System" }).click();
  await page.getByRole("link", { name: "Audit log" }).click();
  await page.getByLabel("Order number or ID").fill(old.number);
  await page.getByLabel("From").fill("2026-03-02");
  await Promise.all([page.waitForResponse(/subject=/), press(page, "Search")]);
  assert.deepEqual(searches.at(-1), [old.order_id, "2026-03-01T23:00:00.000Z", "true"]);
});

test("operator makes and revokes a key, and logs out", { skip }, async (t) => {
  const page = await openDesk(t, "city/integrations");
  await press(page, "Create a key");
  const sheet = page.getByRole("dialog");
  await sheet.getByLabel("Name of the program").fill("<b>Till</b>");
  await sheet.getByLabel("Orders").check();
  await press(sheet, "Create a key");
  await sheet.getByText("secret-1").waitFor();
  await press(sheet, "Close");
  const card = page.getByRole("article").filter({ hasText: "<b>Till</b>" });
  await press(card, "Revoke");
  await press(sheet, "Revoke");
  await card.waitFor({ state: "detached" });
  await page.getByRole("link", { name: "My account" }).click();
  await press(page, "Log out");
  await page.getByText("The desk is only for staff").waitFor();
});

test("refund at the gateway is booked from its task", { skip }, async (t) => {
  const sent: unknown[] = [];
  const difference = { gateway_ref: "ch_17", kind: "refunded", ours: "0", theirs: "1500" } as const;
  const open = {
    difference,
    found_at: new Date().toISOString(),
    revision: 7,
    unbooked_refund: { amount: 1500, currency: "EUR" },
  };
  const page = await openDesk(t, "queues/unsettled", {
    "GET /v1/admin/differences": () => ({ data: sent.length > 0 ? [] : [open] }),
    "POST /v1/admin/differences": ({ body }) => {
      sent.push(body);
      return { index: 8 };
    },
  });
  await press(page, "Settle");
  const sheet = page.getByRole("dialog");
  await sheet.getByText("€15.00").waitFor();
  await sheet.getByLabel("Reason").fill("By hand");
  await press(sheet, "Settle");
  await page.getByText("ch_17").waitFor({ state: "detached" });
  assert.deepEqual(sent, [
    { gateway_ref: "ch_17", kind: "refunded", revision: 7, reason: "By hand", fault: "platform" },
  ]);
});
