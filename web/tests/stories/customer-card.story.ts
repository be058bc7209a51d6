/**
 * Tests of payments in a city that uses Stripe: the card form, and the confirmation by the bank.
 */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { City } from "../../src/core/schema.ts";
import { cityPart } from "../stand-in/city.ts";
import { customerPart } from "../stand-in/customer.ts";
import type { Part } from "../stand-in/server.ts";
import { openApps, skip } from "./opened.ts";
import { returns } from "./returns.ts";

/**
 * Replacement for Stripe's script with the functions that the pages use. The card form is a button
 * that fills in a card.
 */
const SCRIPT = `
  window.Stripe = (key) => ({
    elements: () => ({
      create: () => {
        const form = Object.assign(document.createElement("p"), { textContent: "Form of " + key });
        return { mount: (host) => host.append(form), destroy: () => form.remove(), on: () => {} };
      },
    }),
    createPaymentMethod: async () => ({
      paymentMethod: { id: "pm_1", card: { brand: "mastercard", last4: "4444" } },
    }),
    handleNextAction: async ({ clientSecret }) => {
      window.confirmed = clientSecret;
      await fetch("/v1/gateway/stripe", { method: "POST" });
      return {};
    },
  });`;

const cityOfStripe: Part = {
  "GET /v1/city": (ask) => {
    const city = cityPart()["GET /v1/city"]?.(ask) as City;
    return { ...city, payment: { gateway: "stripe", public_key: "pk_test_1" } };
  },
};

test("new card is entered at Stripe, confirmed by the bank, and saved", { skip }, async (t) => {
  const parts = [cityOfStripe, customerPart({ step_ms: 300 })];
  const { open, context } = await openApps(t, parts, { serviceWorkers: "block" }, true);
  const asked: string[] = [];
  await context.route("https://js.stripe.com/**", (route) => {
    asked.push(route.request().url());
    return route.fulfill({ contentType: "text/javascript", body: SCRIPT });
  });
  const page = await open("/app/");
  await returns(page);
  await page.getByText("Ramen del Puerto").first().waitFor();
  assert.deepEqual(asked, [], "nothing of Stripe's is loaded before somebody pays");
  await page.getByRole("link", { name: /2 dishes are in your basket/ }).click();
  await page.getByText("Form of pk_test_1").waitFor();
  await page.getByRole("switch", { name: "Save this card" }).check();
  await page.getByRole("button", { name: /^Order and pay ·/ }).click();
  await page.getByRole("heading", { name: "Enjoy your meal!" }).waitFor();
  const secret = await page.evaluate(() => (window as unknown as { confirmed: string }).confirmed);
  assert.equal(secret, "pi_1_secret_2");
  assert.equal(asked.length, 1);
  await page.goto(`${new URL(page.url()).origin}/app/me/cards`);
  await page.getByText("Mastercard ·· 4444").waitFor();
});
