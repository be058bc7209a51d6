/**
 * Tests of the customer app in a browser, from the address to the delivery, with typical errors.
 */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Route } from "playwright-core";
import { customerPart } from "../stand-in/customer.ts";
import { unfold } from "../unfold.ts";
import { press, tabTo } from "./keyboard.ts";
import { openApps, skip } from "./opened.ts";
import { returns } from "./returns.ts";

const STEP_MS = 300;
const quick = () => customerPart({ step_ms: STEP_MS });
/** Fake server whose orders do not change by themselves. */
const still = () => customerPart({ step_ms: 3_600_000 });

test("customer can order with the keyboard alone", { skip }, async (t) => {
  const { open } = await openApps(t, [quick()], { viewport: { width: 390, height: 844 } });
  const page = await open("/app/");
  await page.getByText("Food delivery in Marisol").waitFor();
  await tabTo(page, /^Street and number/);
  await page.keyboard.type("calle");
  await page.getByText("Calle del Faro 12").waitFor();
  await press(page, /^Calle del Faro 12/);
  await press(page, /^Ramen del Puerto/);
  await page.getByRole("heading", { name: "Small dishes" }).waitFor();
  await press(page, /^Tonkotsu ramen/);
  await tabTo(page, /^Regular/);
  await page.keyboard.press("Space");
  await press(page, /^Add · €13.50/);
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await press(page, /View basket/);
  await press(page, /^Continue/);
  await tabTo(page, /^Mobile number/);
  await page.keyboard.type("+34600000001");
  await page.keyboard.press("Enter");
  await tabTo(page, /Six-digit code/);
  await page.keyboard.type("123456");
  await page.keyboard.press("Enter");
  await page.getByLabel("Your name").waitFor();
  await tabTo(page, /^Your name/);
  await page.keyboard.type("Ana");
  await page.keyboard.press("Enter");
  await page.getByRole("button", { name: /^Order and pay · €16\.00/ }).waitFor();
  await press(page, /^Order and pay ·/);
  await page.getByRole("heading", { name: "Enjoy your meal!" }).waitFor();
  await press(page, /^Rate your order/);
  await tabTo(page, /star/);
  await page.keyboard.press("ArrowRight");
  await press(page, /^Send/);
  await page.getByText("Thank you!").first().waitFor();
});

test("lost answer and a reloaded page lead to only one order", { skip }, async (t) => {
  const { open, context } = await openApps(t, [still()], { serviceWorkers: "block" });
  const page = await open("/app/");
  await returns(page);
  const keys: string[] = [];
  let isLost = true;
  await context.route("**/v1/order", async (route) => {
    keys.push(route.request().headers()["idempotency-key"] ?? "");
    const response = await route.fetch();
    // The server has stored the order, but its answer does not arrive.
    await (isLost ? route.abort() : route.fulfill({ response }));
  });
  await page.getByRole("link", { name: /2 dishes are in your basket/ }).click();
  await page.getByRole("button", { name: /^Order and pay ·/ }).click();
  await page.getByText("Checking your order").waitFor();
  // The old page repeats its request too, and must not get the answer while it is being replaced.
  await page.reload();
  isLost = false;
  await page.getByText(/^Order K7P/).waitFor();
  assert.ok(keys.length > 1 && new Set(keys).size === 1, keys.join());
  await page.goto(`${new URL(page.url()).origin}/app/orders`);
  await page.getByRole("heading", { name: "Current orders" }).waitFor();
  assert.equal(
    await page.getByText("Sent to the restaurant").or(page.getByText("Payment is")).count(),
    1,
  );
});

test("order button stays disabled while the price is for earlier data", { skip }, async (t) => {
  const { open, context } = await openApps(t, [still()], { serviceWorkers: "block" });
  await context.clock.install();
  const page = await open("/app/");
  await returns(page);
  const first = new Promise<Route>(
    (hold) => void context.route("**/v1/quotes", hold, { times: 1 }),
  );
  await page.getByRole("link", { name: /2 dishes are in your basket/ }).click();
  const held = await first;
  // The first price arrives after a change, and before the page asks for the next one.
  const pause = async () => context.clock.pauseAt(await page.evaluate(() => Date.now() + 2_000));
  // On a busy machine that moment can have passed. The first attempt has stopped the clock even so.
  await pause().catch(pause);
  await page.getByLabel("Note for the courier").fill("Ring twice");
  await context.clock.runFor(200);
  await held.continue();
  const order = page.getByRole("button", { name: /^Order and pay ·/ });
  assert.ok(await order.isDisabled());
  await context.clock.resume();
  await order.click();
  await page.getByText(/^Order K7P/).waitFor();
});

test("customer can pay with another card after one was declined", { skip }, async (t) => {
  const { open } = await openApps(t, [quick()]);
  const page = await open("/app/");
  await returns(page);
  await page.getByRole("link", { name: /2 dishes are in your basket/ }).click();
  await unfold(page, "Pay with");
  await page.getByLabel(/^Test card that is declined/).check();
  await page.getByRole("button", { name: /^Order and pay ·/ }).click();
  await page.getByText("There is not enough money on this card.").waitFor();
  await page.getByRole("switch", { name: "Save this card" }).check();
  await page.getByRole("button", { name: /^Pay €/ }).click();
  await page.getByRole("heading", { name: "Enjoy your meal!" }).waitFor();
  // The bank has accepted this card, so it is offered for the next order.
  await page.goto(`${new URL(page.url()).origin}/app/me/cards`);
  await page.getByText("Visa ·· 4242").waitFor();
});

test("rejected order shows how to correct it", { skip }, async (t) => {
  const { open } = await openApps(t, [still()]);
  const page = await open("/app/");
  await returns(page);
  const origin = new URL(page.url()).origin;
  await page.goto(`${origin}/app/r/res_1/pay`);
  const order = page.getByRole("button", { name: /^Order and pay ·/ });
  await order.waitFor();

  await page.getByRole("button", { name: "Remove one: Gyoza, 6 pieces" }).click();
  await page.getByText("The minimum order at this restaurant is €10.00.").waitFor();
  await page.getByRole("button", { name: "Add one: Gyoza, 6 pieces" }).click();
  await order.waitFor();

  await unfold(page, "Coupon");
  await page.getByPlaceholder("Coupon code").fill("alt");
  await page.getByRole("button", { name: "Apply", exact: true }).click();
  await page.getByText("This coupon has expired.").waitFor();
  await page.getByRole("button", { name: "Continue without the coupon" }).click();
  await order.waitFor();

  // This restaurant is closed, so the page offers its opening times.
  await page.evaluate(() => {
    const name = "fd.customer.baskets";
    const { res_1: basket } = JSON.parse(localStorage.getItem(name) ?? "{}");
    localStorage.setItem(name, JSON.stringify({ res_8: { ...basket, restaurant_id: "res_8" } }));
  });
  await page.goto(`${origin}/app/r/res_8/pay`);
  await page.getByText(/^The restaurant is closed\. It opens/).waitFor();
  const times = page.getByRole("region", { name: "When?" }).getByRole("button");
  await times.first().click();
  await order.waitFor();
});

test("cost is shown before an order is cancelled", { skip }, async (t) => {
  const { open } = await openApps(t, [still()]);
  const page = await open("/app/");
  await returns(page);
  await page.getByRole("link", { name: /2 dishes are in your basket/ }).click();
  await page.getByRole("button", { name: /^Order and pay ·/ }).click();
  await page.getByRole("button", { name: "Cancel the order" }).click();
  const sheet = page.getByRole("dialog");
  await sheet.getByText("You can cancel free of charge.").waitFor();
  await sheet.getByRole("button", { name: "Cancel the order" }).click();
  await page.getByText("You pay nothing.").waitFor();
  await page.getByRole("button", { name: "Receipt", exact: true }).click();
  await sheet.getByText("You pay nothing.").waitFor();
  assert.equal(await sheet.getByText(/Total|%/).count(), 0, "no total and no tax");
});

test("restaurants are still shown after a logout", { skip }, async (t) => {
  const { open } = await openApps(t, [still()]);
  const page = await open("/app/me");
  await returns(page);
  await page.getByRole("button", { name: "Log out" }).click();
  await page.getByText("You are not logged in").or(page.getByRole("searchbox")).waitFor();
  await page.getByRole("link", { name: "Search", exact: true }).click();
  await page.getByText("Food delivery in Marisol").waitFor();
  await page.getByText("Ramen del Puerto").first().waitFor();
});

test("closed dialog returns the focus, unless a field has taken it", { skip }, async (t) => {
  const { open } = await openApps(t, [still()]);
  const page = await open("/app/");
  const filters = page.getByRole("button", { name: "Filters" });
  const focused = page.locator(":focus");
  await filters.click();
  await page.getByRole("button", { name: "Show results" }).click();
  await filters.and(focused).waitFor();

  await filters.click();
  await page.getByRole("button", { name: "Show results" }).evaluate(async (button: HTMLElement) => {
    button.click();
    await new Promise((resolve) => setTimeout(resolve));
    document.querySelector<HTMLElement>("[role=search] input")?.focus();
    await new Promise((resolve) => setTimeout(resolve, 300));
  });
  assert.equal(await focused.getAttribute("type"), "search");
});

test("complaint whose refund has failed tells the customer what to do", { skip }, async (t) => {
  const { open, context } = await openApps(t, [still()], { serviceWorkers: "block" });
  const page = await open("/app/");
  await returns(page);
  await page.getByRole("link", { name: /2 dishes are in your basket/ }).click();
  await page.getByRole("button", { name: /^Order and pay ·/ }).click();
  await page.getByText(/^Order K7P/).waitFor();

  const [amount, made_at] = [{ amount: 650, currency: "EUR" }, new Date().toISOString()];
  const refund = { refund_id: "a", amount, made_at };
  await context.route("**/v1/order/ord_*", async (route) => {
    const order = await (await route.fetch()).json();
    const refunds = [{ ...refund, state: "failed" }];
    await route.fulfill({ json: { ...order, state: "completed", revision: 99, refunds } });
  });
  const claim = { ...refund, claim_id: "c", state: "settled", kind: "late", lines: [] };
  await context.route("**/v1/order/*/claims", (route) => route.fulfill({ json: [claim] }));
  await page.goto(`${page.url()}/help`);
  // Not every level makes a task of it, so the card must not say that support knows.
  const card = page.locator("section.card", { hasText: "Your refund has failed" });
  await card.getByText(/If the order shows no new one, contact our support/).waitFor();
  await card.getByText("Failed", { exact: true }).waitFor();
});
