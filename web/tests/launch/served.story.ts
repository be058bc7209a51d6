/**
 * Goes from the link of `fdnode serve` to a paid order, with mail, map and backup, in the apps alone.
 * `node/tests/it/served/browser.rs` starts the node and its counterparts.
 */

import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { after, describe } from "node:test";
import { setTimeout } from "node:timers/promises";
import { PATIENCE_MS } from "../browser.ts";
import { loginOf, skip, told } from "../city/devices.ts";
import { inTurn } from "../city/in-turn.ts";
import { exceptStripe, giveStripe, presetStripe } from "../money/stripe.ts";
import type { Phone } from "./phone.ts";
import {
  begin,
  buy,
  decide,
  deliver,
  devices,
  engine,
  enterCompany,
  hire,
  openStep,
  register,
} from "./steps.ts";
import { first, map, opening, recovery, services, shared } from "./texts.ts";

type Counterparts = Record<"link" | "extract" | "keys" | "store" | "mailPort" | "mailbox", string> &
  Record<"stripe" | "stripeKey" | "webhookSecret" | "card", string>;
const outside: Counterparts = JSON.parse(told("FD_SERVED"));
let desk: Phone;

/** Waits for a mail to this address, and returns the part that matches. */
const mailTo = async (contact: string, text: RegExp) => {
  for (const end = Date.now() + PATIENCE_MS; Date.now() < end; await setTimeout(100)) {
    const mails = (await readFile(outside.mailbox, "utf8")).split("END MESSAGE");
    const found = text.exec(mails.filter((it) => it.includes(`To: ${contact}`)).join());
    if (found) return found[0];
  }
  return assert.fail(`${contact} got no mail with ${text}`);
};

const chooseLogin = async () => {
  desk = await begin({
    hasOnlyMail: true,
    readCode: (contact) => mailTo(contact, /\d{6}(?= is your code)/),
    prepare: (device) =>
      engine === "webkit"
        ? presetStripe(device, outside.card)
        : giveStripe(device, () => outside.card),
    choosePayment: async (guest) => {
      await guest.page.getByRole("radio", { name: "Card", exact: true }).check();
      await guest.sees("Card form");
    },
  });
  await desk.page.goto("about:blank");
  await desk.page.goto(outside.link);
  const { login, password } = loginOf("FD_OPERATOR", "FD_OPERATOR_PASSWORD");
  await desk.fill({
    [shared("your_name")]: "Olga",
    [shared("contact")]: login,
    [shared("password")]: password,
  });
  await desk.press(first("begin"));
  await desk.sees(opening("title"));
};

const save = async (values: Record<string, string>, answer = services("saved")) => {
  await desk.fill(values);
  await desk.press(services("save"));
  await desk.sees(answer);
};

const enterServices = async () => {
  await openStep(opening("payments_about"));
  await save({
    [services("public_key")]: "pk_test_1",
    [services("secret_key")]: outside.stripeKey,
    [services("webhook_secret")]: outside.webhookSecret,
    [services("url")]: outside.stripe,
  });
  await desk.sees("Needed once other machines reach the city.");
  await openStep(opening("messages_about"));
  await desk.field(services("plain")).check();
  await desk.top.getByRole("textbox", { name: /^Port/ }).fill(outside.mailPort);
  await save({ [services("host")]: "127.0.0.1", [services("from")]: "orders@example.org" });
  await openStep(opening("backup_about"));
  const bucket = {
    [services("bucket")]: "backup",
    [services("endpoint")]: outside.store,
    [services("access_key_id")]: "fd-test",
    [services("secret_access_key")]: "mistyped",
  };
  await save(bucket, "SignatureDoesNotMatch");
  await save({ [services("secret_access_key")]: "fd-test-secret" });
};

const uploadMap = async () => {
  await openStep(opening("map_about"));
  await desk.field(map("choose_extract")).setInputFiles(outside.extract);
  await desk.field("Concejo").check();
  await desk.press(map("make"));
  await desk.sees(map("in_use"));
};

const keepKeys = async () => {
  await openStep(opening("keys_about"));
  await writeFile(outside.keys, await desk.download(recovery("download")));
  await desk.page.locator("input[type=file]").setInputFiles(outside.keys);
  await desk.sees("A restore from your file worked");
};

describe("a company opens a city with one command", { skip }, () => {
  after(async () => {
    await devices.close();
    assert.deepEqual(exceptStripe(devices.complaints), []);
  });
  const story = inTurn(devices);
  story("operator chooses a login at the printed link", chooseLogin);
  story("operator enters Stripe, mail and a bucket, a mistyped key first", enterServices);
  story("operator uploads a map and picks the boundary", uploadMap);
  story("operator enters the company", enterCompany);
  story("owner registers with a code by mail, at an address of the map", register);
  story("owner is approved", decide);
  story("courier is hired", hire);
  story("guest orders by card", buy);
  story("order is delivered, and the guest has a mail about it", async () => {
    await deliver();
    await mailTo("marta@example.org", /Francesinha/);
  });
  story("operator saves the keys and proves a restore", keepKeys);
});
