/** Tests that the payment page keeps what was entered, and only for its customer. */

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { Page } from "playwright-core";
import { logIn, press, shows, signUp, toPay } from "../city/people.ts";
import { customerPart } from "../stand-in/customer.ts";
import { unfold, unfoldCheckout } from "../unfold.ts";
import { openApps, skip } from "./opened.ts";
import { returns } from "./returns.ts";

const NOTE = "Note for the restaurant";
const field = (page: Page, name: string) => page.getByRole("textbox", { name });
const choose = (page: Page, name: string) => page.getByRole("radio", { name }).check();
const stored = (page: Page) => page.evaluate(() => JSON.stringify(localStorage));

const openCheckout = async (t: TestContext) => {
  const look = { serviceWorkers: "block", reducedMotion: "reduce" } as const;
  const { open } = await openApps(t, [customerPart({ step_ms: 3_600_000 })], look);
  const page = await open("/app/r/res_1/pay");
  await returns(page);
  await page.getByRole("button", { name: toPay }).waitFor();
  return page;
};

/** Returns the value of every field and choice, once the page has its price and times. */
const entries = async (page: Page) => {
  await page.getByRole("button", { name: toPay, disabled: false }).waitFor();
  await unfold(page, "When?");
  await page.getByRole("combobox", { name: "Time" }).waitFor();
  return page
    .locator(".pay :is(input, select)")
    .evaluateAll((all: HTMLInputElement[]) => all.map(({ value, checked }) => [value, checked]));
};

const endLogin = async (page: Page) => {
  await page.evaluate(() => localStorage.removeItem("fd.customer.login"));
  await page.reload();
};

test("checkout loses nothing by a sign-up, more dishes, Back or a reload", { skip }, async (t) => {
  const page = await openCheckout(t);
  await endLogin(page);
  await unfoldCheckout(page);
  await field(page, NOTE).fill("Peanut allergy");
  await field(page, "Floor").fill("3 left");
  await field(page, "Note for the courier").fill("Ring twice");
  await field(page, "Coupon").fill("faro");
  await page.getByRole("switch", { name: "with a PIN" }).check();
  await press(page, "Continue");
  await signUp(page, { login: "+34600000001", name: "Zoe" }, async () => {
    await page.reload();
    return " 123 456 ";
  });
  await page.getByRole("button", { name: toPay }).waitFor();
  await unfoldCheckout(page);
  assert.equal(await field(page, "Name on the bell").inputValue(), "Zoe");
  assert.equal(await page.getByRole("switch", { name: "Save this card" }).isChecked(), false);
  await field(page, "Name on the bell").fill("Sousa");
  await field(page, "Phone number").fill("611 222 333");
  await choose(page, "Cash");
  await choose(page, "Other amount");
  await field(page, "Other amount").fill("1.70");
  await choose(page, "Later");
  await choose(page, "Tomorrow");
  const entered = await entries(page);

  await page.getByRole("link", { name: "Add more dishes" }).click();
  await page.getByRole("heading", { name: "Small dishes" }).waitFor();
  await page.goBack();
  assert.deepEqual(await entries(page), entered);
  await page.reload();
  assert.deepEqual(await entries(page), entered);

  const quoted = page.waitForRequest("**/v1/quotes");
  await press(page, toPay);
  await shows(page, "Your coupon was not applied yet.", "You save €3.00.");
  const { address, when } = (await quoted).postDataJSON();
  assert.deepEqual([address.lines, address.door_note], ["Calle del Faro 12, 3 left", "Ring twice"]);
  const ordered = page.waitForRequest("**/v1/order");
  await press(page, toPay);
  const { quote_id: _, expected_total: __, ...sent } = (await ordered).postDataJSON();
  assert.deepEqual(sent, {
    note: "Peanut allergy",
    phone: "611 222 333",
    recipient: "Sousa",
    tip: 170,
    pin_at_door: true,
    payment: { method: "cash" },
  });
  await page.waitForURL("**/app/order/*");
  assert.doesNotMatch(await stored(page), new RegExp(`Peanut|Sousa|faro|${when.slot}`));
});

test("impossible choices are named, and invalid fields stop the order", { skip }, async (t) => {
  const page = await openCheckout(t);
  await page.evaluate(() => {
    const change = (name: string, from: string, added: object) => {
      const text = localStorage.getItem(name) ?? "";
      localStorage.setItem(
        name,
        text.replace(from, `${JSON.stringify(added).slice(1, -1)},${from}`),
      );
    };
    change("fd.customer.wish", '"door"', { at: new Date(Date.now() - 60_000) });
    change("fd.customer.baskets", '"lines"', { checkout: { means: "saved:deleted" } });
  });
  await page.reload();
  await shows(
    page,
    "is not available. Choose another one.",
    "The card that you chose is no longer",
  );
  await press(page, "As soon as possible");
  await unfoldCheckout(page);
  await choose(page, "Cash");
  await choose(page, "Leave it at the door");
  await page.reload();
  await shows(page, "cannot be paid in cash", "Show what is missing");
  await press(page, "Hand it to me");

  await unfoldCheckout(page);
  await choose(page, "Other amount");
  for (const [name, wrong, right] of [
    ["Other amount", "2x", "2"],
    ["Phone number", " ", "611222333"],
  ] as const) {
    await field(page, name).fill(wrong);
    await press(page, toPay);
    await field(page, name).and(page.locator("[aria-invalid]:focus")).waitFor();
    await field(page, name).fill(right);
  }
  assert.match(page.url(), /pay$/);
});

test("another account sees none of the entries", { skip }, async (t) => {
  const page = await openCheckout(t);
  await unfold(page, NOTE);
  await field(page, NOTE).fill("Peanut allergy");
  for (const login of ["ana@example.org", "bea@example.org"]) {
    await endLogin(page);
    await unfold(page, NOTE);
    assert.equal(await field(page, NOTE).inputValue(), "Peanut allergy");
    await press(page, "Continue");
    await logIn(page, { login, password: "correct horse battery" });
  }
  await shows(page, "Your basket is empty");
  assert.doesNotMatch(await stored(page), /Peanut|Faro/);
});
