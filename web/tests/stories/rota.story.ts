/** Tests in a browser of the rota, its trials, hours worked, documents and restaurants' costs. */

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { Page } from "playwright-core";
import type { City, Need, Overview } from "../../src/core/schema.ts";
import { press, shows } from "../city/people.ts";
import { cityPart } from "../stand-in/city.ts";
import { courierCity } from "../stand-in/courier-city.ts";
import { ORDER_IDS } from "../stand-in/deliveries.ts";
import { couriers } from "../stand-in/desk/made.ts";
import { dayAt, FORGOTTEN_FROM } from "../stand-in/desk/rota.ts";
import { deskPart } from "../stand-in/desk.ts";
import type { Part } from "../stand-in/server.ts";
import { logIn, openApps, skip } from "./opened.ts";

/** Painting streets takes much time. */
const withoutMap: Part = {
  "GET /v1/city": (ask) => ({ ...(cityPart()["GET /v1/city"]?.(ask) as City), map: undefined }),
};

const openAs = async (t: TestContext, who: string, path: string, more: Part[] = []) => {
  const { open, context } = await openApps(t, [...more, withoutMap, deskPart()]);
  await context.addInitScript({ content: "delete globalThis.AudioContext" });
  const page = await open(path);
  await logIn(page, `${who}@marisol.example`);
  return { page, open };
};

/** Presses a button, and returns the body of the change that it sends. */
const sentBy = async (page: Page, button: string) => {
  const request = page.waitForRequest((it) => ["PUT", "PATCH"].includes(it.method()));
  await page.getByRole("button", { name: button, exact: true }).last().click();
  return (await request).postDataJSON();
};

const enter = async (page: Page, name: string, day: string, shifts: string) => {
  await press(page, name);
  await page.getByRole("textbox", { name: day }).fill(shifts);
  await press(page, "Put into the draft");
};

test("the grid follows a draft, which is tried, put back and saved", { skip }, async (t) => {
  const { page } = await openAs(t, "operator", "/desk/plans/hours");
  const gaps = page.getByRole("cell", { name: "missing" });
  await gaps.first().waitFor();
  const before = await gaps.count();
  await enter(page, "Tiago Sousa", "Monday", "8-23");
  await shows(page, "A shift lasts from 15 minutes to 12 hours.");
  await page.getByRole("textbox", { name: "Monday" }).fill("13-23");
  for (const day of ["Tuesday", "Wednesday"]) await press(page, new RegExp(`^${day}: As on`));
  await press(page, "Put into the draft");
  const tiago = page.getByRole("row", { name: "Tiago Sousa" }).first();
  await shows(tiago, "30:00 h");
  assert.ok((await gaps.count()) < before);
  await press(page, "Try this rota");
  await shows(page, "Trial 1: 8 fewer late orders, 2.7 min sooner at the door and €381.86 more");
  await press(page, "Suggest shifts");
  await shows(page, "Only a rough guide", "No shifts were found that keep 90%", "Left out");
  await press(page, "Put into the draft: Suggestion 2");
  await shows(tiago, "14:00 h");
  await press(page, "Put into the draft: Trial 1");
  const ranges = ["13:00-23:00"];
  const week = { monday: ranges, tuesday: ranges, wednesday: ranges };
  assert.deepEqual(await sentBy(page, "Save the rota"), {
    couriers: [{ courier_id: "cou_4", rota: { week, days_off: [], version: 1 } }],
  });
  await shows(page, "The rota is saved.");
});

test("a colleague's rota is replaced only after a warning", { skip }, async (t) => {
  const { page, open } = await openAs(t, "operator", "/desk/plans/hours");
  await enter(page, "Tiago Sousa", "Monday", "18-22");
  const other = await open("/desk/plans/hours");
  await enter(other, "Tiago Sousa", "Friday", "18-22");
  await press(other, "Save the rota");
  await shows(other, "The rota is saved.");
  assert.equal((await sentBy(page, "Save the rota")).couriers[0].rota.version, 1);
  await shows(page, "Somebody else has changed the rota of Tiago Sousa");
  await press(page, "Save the rota");
  await shows(page, "The rota is saved.");
});

test("support reads the rota, but gets no editor, trial or hours", { skip }, async (t) => {
  const { page } = await openAs(t, "support", "/desk/plans/hours");
  await shows(page.getByRole("row", { name: "Marta Ruiz" }), "Employed", "28:00 h");
  assert.equal(await page.getByRole("main").getByRole("button").count(), 0);
  assert.equal(await page.getByRole("link", { name: "Hours worked" }).count(), 0);
});

test("a forgotten end is set to the last delivery, and the start stays", { skip }, async (t) => {
  const { page } = await openAs(t, "operator", "/desk/plans/worked");
  await shows(page, "2 shifts still run or need a check", "Reason: <b>Flat</b> battery");
  await page.locator("li", { hasText: "End forgotten?" }).getByText("Correct").click();
  await press(page, "End with the last delivery, at 00:41");
  await page.getByLabel("Reason").fill("Forgot");
  const { replaces, times } = await sentBy(page, "Correct the shift");
  assert.deepEqual([replaces, times.from], [FORGOTTEN_FROM, FORGOTTEN_FROM]);
  await shows(page, "19:00 – 00:41", "Before: 19:00 – 11:00", "one shift still runs");
});

test("a task leads to a courier's hourly cost and documents", { skip }, async (t) => {
  const cost: Part = { "PUT /v1/admin/couriers/{id}/hourly-cost": () => ({ index: 1 }) };
  const { courier_id } = couriers[5] ?? {};
  const task = { title: "", since: FORGOTTEN_FROM, detail: "work_permit", date: "2031-03-02" };
  const needs: Need[] = [{ ...task, kind: "check_expires", courier_id, courier_name: "Noa" }];
  const now: Part = {
    "GET /v1/admin/overview": (ask) => ({
      ...(deskPart()["GET /v1/admin/overview"]?.(ask) as Overview),
      needs,
    }),
  };
  const { page } = await openAs(t, "operator", "/desk/", [cost, now]);
  await shows(page, "Noa 2 March 2031 (Work permit)");
  await page.getByRole("link", { name: "A document expires", exact: true }).click();
  await press(page, "Set the hourly cost");
  await page.getByLabel("Cost of an hour").fill("16.50");
  assert.deepEqual(await sentBy(page, "Set the hourly cost"), { amount: 1_650 });
  await shows(page, "The change is saved.", "Expires soon");
  await press(page, "Note a check");
  await page.getByLabel("Insurance").fill("");
  await page.getByLabel("Licence").fill(dayAt(-1));
  const checks = [{ kind: "licence", valid_until: dayAt(-1) }];
  assert.deepEqual(await sentBy(page, "Save"), { checks });
  await shows(page, "Expired");
});

test("restaurants' costs are sorted by a column, and open to their hours", { skip }, async (t) => {
  const { page } = await openAs(t, "operator", "/desk/money/costs");
  await press(page, "Margin per courier hour");
  await press(page, /^Margin per courier hour/);
  const worst = page.locator("tbody tr").first();
  await shows(worst, "-€1.44");
  await worst.getByRole("button").click();
  await page.getByRole("row", { name: "20:00 32 800" }).waitFor();
});

test("a freelancer saves a week with days off, and finds the calendar", { skip }, async (t) => {
  const { page } = await openAs(t, "courier", "/courier/me/rota");
  await page.getByRole("textbox", { name: "Monday" }).fill("19-1");
  await press(page, "Add days off");
  await page.getByLabel("Last day").fill(dayAt(3));
  const { week, days_off } = await sentBy(page, "Save the rota");
  assert.deepEqual([week.monday, days_off], [["19:00-01:00"], [{ from: dayAt(0), to: dayAt(3) }]]);
  const link = await page.getByRole("link", { name: "Subscribe" }).getAttribute("href");
  assert.match(link ?? "", /^webcal:\/\/127\.0\.0\.1:\d+\/v1\/calendars\/cou_1/);
});

test("an employee is shown hours, and no pay of zero or for deliveries", { skip }, async (t) => {
  const { part, offer } = courierCity({ is_employed: true });
  const { page } = await openAs(t, "courier", "/courier/pay", [part]);
  await shows(page, "You are paid by the hour", "Payouts and bank account");
  assert.equal(await page.getByText("0.00").count(), 0);
  await page.getByRole("link", { name: "My hours" }).click();
  await shows(page, "Reason: <b>Flat</b> battery", "up to 90 minutes");
  await page.getByRole("link", { name: "Account" }).click();
  await page.getByRole("link", { name: "Offers, pay and monitoring" }).click();
  await shows(page, "You are paid by the hour");
  assert.equal(await page.getByText("A delivery pays").count(), 0);
  offer(ORDER_IDS[0] ?? "");
  await shows(page, "Tip: €");
});
