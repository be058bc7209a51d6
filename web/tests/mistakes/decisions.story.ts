/**
 * Tests of decisions and their review. `node/tests/it/admin/decisions.rs` starts a city with a late
 * courier, and compares their pay and score afterwards.
 */

import assert from "node:assert/strict";
import { after, afterEach, describe, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import type { Page } from "playwright-core";
import { PATIENCE_MS } from "../browser.ts";
import { Devices, type Login, PHONE, skip } from "../city/devices.ts";
import { logIn, openDesk, press, shows } from "../city/people.ts";
import { unfold } from "../unfold.ts";

type City = Record<"node" | "restaurant" | "token" | "account", string> &
  Record<"courier" | "operator", Login> & { earlier: object };

const told: City = JSON.parse(process.env.FD_CITY ?? "{}");
const WHY = "You <b>kept</b> an order for 100 minutes";
const REMARK = "Bea has complained";

const read = async (path: string) =>
  (await fetch(told.node + path, { headers: { Authorization: `Bearer ${told.token}` } })).text();

/** Waits for the link in the message about the ban. */
const linkOfBan = async (): Promise<string> => {
  const { data } = JSON.parse(await read("/v1/admin/decisions?all=true"));
  const pattern = new RegExp(`/app/d/${data[0].decision.decision_id}/[\\w-]+`);
  for (let tries = 0; tries < PATIENCE_MS / 200; tries++) {
    const found = pattern.exec(await read("/v1/admin/notices/outbox"));
    if (found) return told.node + found[0];
    await setTimeout(200);
  }
  assert.fail("no message has the link");
};

describe("decisions about people", { skip }, () => {
  const devices = new Devices();
  let desk: Page;
  let phone: Page;
  afterEach(() => devices.draw());
  after(async () => {
    await devices.close();
    assert.deepEqual(devices.complaints, []);
  });
  const openQueue = () => desk.goto(`${told.node}/desk/queues/appeals`);
  const decide = async (name: string, words: string, more?: () => Promise<void>) => {
    await press(desk, name);
    const sheet = desk.getByRole("dialog");
    await sheet.getByLabel("Explanation for the person").fill(words);
    await more?.();
    await devices.draw();
    await sheet.getByRole("button", { name, exact: true }).click();
    await sheet.waitFor({ state: "detached" });
  };

  test("operator confirms the withheld pay, and bans the courier", async () => {
    desk = await openDesk(devices, told.node, told.operator);
    await openQueue();
    await shows(desk, "This is only a proposal.", "it was too late");
    await decide("Confirm", WHY);
    const { data } = JSON.parse(await read("/v1/admin/balances?kind=couriers"));
    assert.deepEqual(data[0].amount, told.earlier);
    await desk.goto(`${told.node}/desk/people/account/${told.account}`);
    await unfold(desk, "More actions");
    await decide("Ban", WHY, () => desk.getByLabel("Reason", { exact: true }).fill(REMARK));
  });

  test("banned courier reads why without a session, and asks for a review", async () => {
    phone = await devices.open(await linkOfBan(), PHONE);
    await shows(phone, "Account banned", WHY, "Decided by a person");
    assert.ok(!(await phone.content()).includes(REMARK));
    await devices.draw();
    await press(phone, "Ask for a review");
    await phone.getByLabel("Why is the decision wrong?").fill("The police had closed the bridge");
    await press(phone, "Send");
    await shows(phone, "Being reviewed", "An answer is due by");
  });

  test("operator reverses the ban with the withheld pay", async () => {
    await openQueue();
    await shows(desk, "The police had closed the bridge");
    await devices.draw();
    await decide("Reverse", "We are sorry", () =>
      desk
        .getByRole("dialog")
        .getByText(/^Pay withheld/)
        .click(),
    );
    await phone.reload();
    await shows(phone, "Reversed", "We are sorry");
  });

  test("stranger reports a review, and reads the outcome", async () => {
    await phone.goto(`${told.node}/app/r/${told.restaurant}`);
    await press(phone, "Info");
    await shows(phone, "The cook is a thief");
    await press(phone, "Report");
    await phone.getByText("Insults or threats").click();
    await devices.draw();
    await press(phone, "Send");
    await shows(phone, "A person will check it.");
    await shows(desk, "The cook is a thief");
    await decide("Hide the content", "It accuses a person of a crime");
    await phone.goto(`${told.node}/app/decisions`);
    await shows(phone, "Report: Review", "Content hidden");
  });

  test("ranking and dispatch are explained without a login", async () => {
    await phone.goto(`${told.node}/app/ranking`);
    await shows(phone, "The rating decides 40% of the score.");
    await devices.draw();
    await phone.goto(`${told.node}/courier/apply`);
    await shows(phone, "You earn €3.00 for each delivery");
    await press(phone, "Read all rules");
    await shows(phone, "A wasted trip pays €3.00.");
  });

  test("courier app names a ban beside the shift", async () => {
    const { data } = JSON.parse(await read("/v1/admin/couriers"));
    await desk.goto(`${told.node}/desk/people/work/${data[0].courier_id}`);
    await unfold(desk, "More actions");
    await decide("Ban", "Your licence has ended", () =>
      desk.getByLabel("Reason", { exact: true }).fill(REMARK),
    );
    await phone.goto(`${told.node}/courier/`);
    await press(phone, "Log in");
    await logIn(phone, told.courier);
    await shows(phone, "You are banned from delivering");
    await devices.draw();
    await phone.getByRole("link", { name: "Read why" }).click();
    await shows(phone, "Your licence has ended", "Pay and score are restored.");
  });

  test("higher commission without notice needs a confirmation", async () => {
    await desk.goto(`${told.node}/desk/city/settings`);
    await desk.getByLabel("Commission").fill("30");
    await desk.locator("footer.foot button").last().click();
    const submit = desk.getByRole("dialog").locator("[type=submit]");
    assert.ok(await submit.isEnabled());
    await desk.getByRole("dialog").locator("[type=date]").fill("");
    await shows(desk, "This raises the commission without notice.");
    assert.ok(await submit.isDisabled());
  });

  test("so does that of one restaurant", async () => {
    const page = await openDesk(devices, told.node, told.operator);
    await page.goto(`${told.node}/desk/people/work/${told.restaurant}`);
    await press(page, "Change the commission");
    const sheet = page.getByRole("dialog");
    await sheet.getByRole("textbox", { name: /commission/i }).fill("35");
    assert.ok(await sheet.locator("[type=submit]").isEnabled());
    await sheet.locator("[type=date]").fill("");
    await shows(page, "This raises the commission without notice. The restaurant has agreed.");
    assert.ok(await sheet.locator("[type=submit]").isDisabled());
  });
});
