/** Tests of the login dialog that all apps share. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { press, shows } from "../city/people.ts";
import { peoplePart } from "../stand-in/people.ts";
import { type Part, refuse } from "../stand-in/server.ts";
import { openApps, skip } from "./opened.ts";

test("forgotten password is set by a code in a city that sends only e-mail", {
  skip,
}, async (t) => {
  const { open, context } = await openApps(t, [], { serviceWorkers: "block" });
  const json = { sms: false, email: true, test_mode: false };
  await context.route("**/v1/login/channels", (route) => route.fulfill({ json }));
  const page = await open("/kitchen/");
  await press(page, "Log in");
  await press(page, "Use a password");
  await press(page, "Forgot password?");
  const contact = page.getByLabel("E-mail", { exact: true });
  await contact.fill("600 000 001");
  await press(page, "Send code");
  await shows(page.locator(".problem"), "We can send codes only by e-mail.");
  await contact.fill("kitchen@marisol.example");
  await press(page, "Send code");
  await press(page, "Send again");
  await shows(page, "Only the newest code works.", "this opens a new, empty account");
  await page.reload();
  await page.getByLabel("Six-digit code").fill("123456 is your code.");
  await page.getByLabel("New password").fill("correct horse battery");
  await press(page, "Save password");
  await shows(page, "Your password is saved", "Start the shift");
});

test("new people sign up with a password in a city that sends no codes", { skip }, async (t) => {
  const { open, context } = await openApps(t, [], { serviceWorkers: "block" });
  const json = { sms: false, email: false, test_mode: false };
  await context.route("**/v1/login/channels", (route) => route.fulfill({ json }));
  const page = await open("/kitchen/");
  await press(page, "Log in");
  await press(page, "Create account");
  await page.getByLabel("Your name").fill("Ana");
  await page.locator("[autocomplete=username]").fill("kitchen@marisol.example");
  await page.locator("[autocomplete=new-password]").fill("correct horse battery");
  await press(page, "Create account");
  await shows(page, "Start the shift");
});

test("mistyped password at the first code does not clear the account", { skip }, async (t) => {
  const unconfirmed: Part = {
    "POST /v1/login/otp/verify": (ask) => {
      if (!ask.body.password) return { needs_name: false, needs_password: true, can_keep: true };
      if (ask.body.keep) throw refuse(401, "credentials_wrong");
      return peoplePart()["POST /v1/login/otp/verify"]?.(ask) ?? assert.fail("no route");
    },
  };
  const { open } = await openApps(t, [unconfirmed]);
  const page = await open("/kitchen/");
  await press(page, "Log in");
  await page.getByRole("dialog").getByRole("textbox").fill("kitchen@marisol.example");
  await press(page, "Send code");
  for (const [label, typed] of Object.entries({
    "Six-digit code": "123456",
    Password: "mistyped it",
  })) {
    await page.getByLabel(label).fill(typed);
    await page.keyboard.press("Enter");
  }
  await page.getByRole("dialog").getByRole("alert").waitFor();
  await press(page, "Forgot password?");
  await shows(page, "this opens a new, empty account");
  await page.getByLabel("New password").fill("correct horse battery");
  await press(page, "Save password");
  await shows(page, "Start the shift");
});
