/** Tests in a browser how operators refund a tip and change the limits for refunds. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Order } from "../../src/core/schema.ts";
import { orders } from "../stand-in/desk/made.ts";
import { deskPart } from "../stand-in/desk.ts";
import type { Part } from "../stand-in/server.ts";
import { openApps, skip } from "./opened.ts";

test("operator refunds a part of a tip and changes terms of the city", { skip }, async (t) => {
  const order = orders.find(({ state }) => state === "completed") as Order;
  const amount = { amount: 2_000, currency: "EUR" };
  const tip = { payment_id: "pay_tip", amount, state: "captured", tip_for: "courier" } as const;
  const payments = [...(order.payments ?? []), { ...tip, created_at: order.placed_at }];
  const tipped: Part = { "GET /v1/order/{order_id}": () => ({ ...order, payments }) };
  const { open, node } = await openApps(t, [tipped, deskPart()], {
    viewport: { width: 1_440, height: 900 },
  });
  const page = await open("/desk/");
  await page.getByLabel("Mobile number or e-mail").fill("operator@marisol.example");
  await page.getByLabel("Password").fill("correct horse");
  await page.keyboard.press("Enter");
  await page.getByRole("heading", { name: "Needs attention" }).waitFor();
  await page.goto(`${page.url()}orders/${order.order_id}`);
  await page.getByRole("button", { name: "Refund", exact: true }).click();
  const sheet = page.getByRole("dialog");
  await sheet.getByRole("radio", { name: "Tip €20.00" }).check();
  await sheet.getByRole("button", { name: "Refund €20.00" }).waitFor();
  await sheet.getByLabel("Amount", { exact: true }).fill("18");
  await sheet.getByLabel("Reason").fill("mistyped");
  const sent = page.waitForRequest(/\/refund/);
  await sheet.getByRole("button", { name: "Refund €18.00" }).click();
  const body = { tip: "pay_tip", amount: 1_800, fault: "customer", reason: "mistyped" };
  assert.deepEqual((await sent).postDataJSON(), body);

  await page.getByRole("link", { name: "City" }).click();
  await page.getByRole("link", { name: "Refunds and tips" }).click();
  await page.getByLabel("Highest tip").fill("50");
  await page.getByRole("button", { name: "Apply changes" }).click();
  await sheet.getByRole("button", { name: "Apply changes" }).click();
  await page.getByText("The changes were saved.").first().waitFor();
  const { now } = await (await fetch(`${node.url}/v1/admin/policy`)).json();
  assert.equal(now.tip_limit_millionths, 500_000);

  await page.getByRole("link", { name: "Prices and sales" }).click();
  await page.getByRole("link", { name: "Start of the day" }).click();
  await page.getByRole("combobox", { name: "Start of the day" }).selectOption("5");
  await page.getByRole("button", { name: "Apply changes" }).click();
  const saved = page.waitForResponse(
    (it) => it.url().endsWith("/day-start") && it.request().method() === "PUT",
  );
  await sheet.getByRole("button", { name: "Apply changes" }).click();
  assert.deepEqual((await saved).request().postDataJSON(), { begins_hour: 5 });

  await page.getByRole("link", { name: "Alcohol and documents" }).click();
  await page.getByLabel("Minimum age for alcohol").fill("21");
  await page.getByRole("switch", { name: "Documents follow the country" }).check();
  await page.getByRole("button", { name: "Apply changes" }).click();
  const ages = page.waitForResponse(
    (it) => it.url().endsWith("/country") && it.request().method() === "PUT",
  );
  await sheet.getByRole("button", { name: "Apply changes" }).click();
  assert.deepEqual((await ages).request().postDataJSON(), { alcohol_age: 21, local_papers: true });
});
