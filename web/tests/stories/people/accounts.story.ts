/** Tests in a browser of an account's end: its deletion, and its return after it was set aside. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Erased, Need, Overview } from "../../../src/core/schema.ts";
import { press, shows } from "../../city/people.ts";
import { deskPart } from "../../stand-in/desk.ts";
import { CODE } from "../../stand-in/people.ts";
import type { Part } from "../../stand-in/server.ts";
import { logIn, openApps, skip } from "../opened.ts";

const SINCE = "2031-03-02T12:00:00Z";

test("a task leads to a partner's account, which an operator returns", { skip }, async (t) => {
  const account_id = "acc_0004hnq5w1k60vy4q8d3j2m7zc";
  const person = { account_id, name: "Marta Ruiz", created_at: SINCE, is_set_aside: true };
  const task = { title: "", since: SINCE, account_id, restaurant_name: "Casa Marta" };
  const needs: Need[] = [{ ...task, kind: "locked_out" }];
  const contacts: string[] = [];
  const lockedOut: Part = {
    "GET /v1/admin/overview": (ask) => ({
      ...(deskPart()["GET /v1/admin/overview"]?.(ask) as Overview),
      needs,
    }),
    "GET /v1/admin/accounts": () => ({ accounts: [person] }),
    "POST /v1/admin/accounts/{id}/return": ({ body }) => void contacts.push(body.contact),
  };
  const { open } = await openApps(t, [lockedOut, deskPart()]);
  const page = await open("/desk/");
  await logIn(page, "operator@marisol.example");
  await shows(page, "Casa Marta");
  const title = "A partner is locked out of their account";
  await page.getByRole("link", { name: title, exact: true }).click();
  await shows(page, "Nobody can log in to this account.");

  const dialog = page.getByRole("dialog");
  for (const [name, contact] of [
    ["Return the account", "marta@example.con"],
    ["Correct the contact", "marta@example.com"],
  ] as const) {
    await press(page, name);
    await dialog.getByLabel("Their phone number or e-mail").fill(contact);
    await dialog.getByLabel("Reason").fill("Called back");
    await dialog.getByRole("button", { name }).click();
    await dialog.waitFor({ state: "detached" });
    await shows(page, "This account was returned.");
  }
  assert.deepEqual(contacts, ["marta@example.con", "marta@example.com"]);
});

test("a customer reads what stays before the account is deleted", { skip }, async (t) => {
  let erasures = 0;
  const erasing: Part = {
    "DELETE /v1/me": () => {
      erasures++;
      return { index: 1 } as Erased;
    },
  };
  const { open } = await openApps(t, [erasing], { viewport: { width: 390, height: 844 } });
  const page = await open("/app/me");
  await logIn(page, "ana@marisol.example");
  await page.goto(new URL("/app/me/data", page.url()).href);
  await press(page, "Delete my account");
  await shows(page, "Your stars still count for restaurants, without your name.");
  assert.equal(erasures, 0);
  await press(page, "Send code");
  await page.getByLabel("Six-digit code").fill(CODE);
  await press(page, "Delete permanently");
  await page.getByRole("dialog").waitFor({ state: "detached" });
  assert.equal(erasures, 1);
});
