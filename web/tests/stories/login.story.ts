/** Tests of the login dialog that all apps share. */

import { test } from "node:test";
import { press, shows } from "../city/people.ts";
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
  await shows(page, "Only the newest code works.");
  await page.reload();
  await page.getByLabel("Six-digit code").fill("123456 is your code.");
  await page.getByLabel("New password").fill("correct horse battery");
  await press(page, "Save password");
  await shows(page, "Your password is saved", "Start the shift");
});
