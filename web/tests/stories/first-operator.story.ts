/** Tests of the page behind the link that `fdnode serve` prints. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { type Part, refuse } from "../stand-in/server.ts";
import { openApps, skip } from "./opened.ts";

test("first page tells a link that is cut off from one that is used", { skip }, async (t) => {
  const state = { awaited: true };
  const secrets: string[] = [];
  const part: Part = {
    "GET /v1/first-operator": () => state,
    "POST /v1/first-operator": ({ body }) => {
      secrets.push(body.secret);
      throw refuse(401, "code_wrong");
    },
  };
  const page = await (await openApps(t, [part])).open("/desk/");
  await page.getByRole("dialog").waitFor();
  // Pasting the link into this tab changes only the fragment.
  await page.evaluate(() => location.assign("#first=3f9c"));
  await page.getByText("This is the sample city").waitFor();
  await page.getByLabel("Your name").fill("Olga");
  await page.getByLabel("Mobile number or e-mail").fill("olga@example.org");
  await page.getByLabel("Password", { exact: true }).fill("correct horse");
  const begin = page.getByRole("button", { name: "Start the set-up" });
  await begin.click();
  await page.getByText("This link is incomplete").waitFor();
  state.awaited = false;
  await begin.click();
  await page.getByText("This link has been used").waitFor();
  assert.deepEqual(secrets, ["3f9c", "3f9c"]);
});
