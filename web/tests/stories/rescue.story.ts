/** Tests of stranded deliveries, in a browser. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { CourierHandOverRequest, Need, Order } from "../../src/core/schema.ts";
import { courierCity } from "../stand-in/courier-city.ts";
import { customerPart } from "../stand-in/customer.ts";
import { ORDER_IDS } from "../stand-in/deliveries.ts";
import { minutesAgo, orders } from "../stand-in/desk/made.ts";
import { overview } from "../stand-in/desk/queues.ts";
import { couriersFor } from "../stand-in/desk/rescue.ts";
import { deskPart } from "../stand-in/desk.ts";
import type { Part } from "../stand-in/server.ts";
import { openApps, skip } from "./opened.ts";
import { returns } from "./returns.ts";

const PHONE = { viewport: { width: 390, height: 844 }, reducedMotion: "reduce" } as const;

test("task without an event is announced, and a hand-over solves it", { skip }, async (t) => {
  const { order_id, delivery_id, number } = orders[60] as Order;
  const known = couriersFor("picked_up");
  const needs: Need[] = [];
  const sent: CourierHandOverRequest[] = [];
  const part: Part = {
    "GET /v1/admin/overview": () => ({ ...overview(), needs }),
    "GET /v1/admin/delivery/{id}/couriers": () => known,
    "POST /v1/admin/delivery/{id}/hand-over": ({ body }) => {
      needs.pop();
      return { index: sent.push(body) };
    },
  };
  const { open, context } = await openApps(t, [part, deskPart()], PHONE);
  await context.clock.install();
  const page = await open("/desk/");
  await page.getByLabel("Mobile number or e-mail").fill("operator@marisol.example");
  await page.getByLabel("Password").fill("correct horse");
  await page.keyboard.press("Enter");
  await page.getByRole("heading", { name: "Needs attention" }).waitFor();

  const about = { order_id, delivery_id, number, since: minutesAgo(3), title: "" };
  needs.push({ ...about, kind: "courier_silent", detail: "with_food" });
  await context.clock.fastForward(10_000);
  await page.getByText(`Needs attention: ${number}`).first().waitFor();
  assert.match(await page.title(), /^\(1\) /);
  const task = page.getByRole("button", { name: `Rescue the order: ${number}` });
  await task.click();
  await page.getByText("Send another courier").click();
  await page.getByLabel("Address or directions").fill("At the fountain");
  await page.getByRole("button", { name: "Send another courier" }).click();
  await page.getByText("Courier is silent").first().waitFor({ state: "detached" });
  assert.deepEqual(
    sent.map(({ from, to, place, note }) => [from, to, place, note]),
    [[known.data[0]?.courier_id, undefined, known.food_at, "At the fountain"]],
  );
});

test("courier who logs in during a hand-over is told to wait", { skip }, async (t) => {
  const data = { order_id: ORDER_IDS[0], courier_id: "cou_1" };
  const began = {
    id: "1.0",
    city: 1,
    at: new Date().toISOString(),
    type: "delivery.hand_over_began",
    data,
  } as const;
  const part: Part = {
    ...courierCity().part,
    "GET /v1/events": () => ({ events: [began], head: 1, next: "1", oldest: "0" }),
  };
  const page = await (await openApps(t, [part], PHONE)).open("/courier/");
  await page.getByRole("button", { name: "Log in" }).click();
  await page.getByRole("button", { name: "Use a password" }).click();
  await page.getByLabel("Mobile number or e-mail").fill("courier@marisol.example");
  await page.getByRole("dialog").getByLabel("Password").fill("correct horse battery");
  await page.keyboard.press("Enter");
  await page.getByText("Please wait with the food.").waitFor();
});

test("order that is free to cancel is not called late before its promise", { skip }, async (t) => {
  const { open, context } = await openApps(t, [customerPart({ step_ms: 600_000 })], {
    ...PHONE,
    serviceWorkers: "block",
  });
  let more: object = { state: "preparing", overdue_at: new Date(Date.now() + 3_600_000) };
  await context.route(/\/v1\/order\/\w+(\/status)?$/, async (route) =>
    route.fulfill({ json: { ...(await (await route.fetch()).json()), ...more } }),
  );
  await context.route(/\/cancel\?/, (route) =>
    route.fulfill({ json: { customer_pays: { amount: 900, currency: "EUR" } } }),
  );
  const page = await open("/app/");
  await returns(page);
  await page.getByRole("link", { name: /2 dishes are in your basket/ }).click();
  await page.getByRole("button", { name: /^Order and pay ·/ }).click();
  await page.getByRole("button", { name: "Cancel the order" }).click();
  await page.getByRole("dialog").getByText("If this has not changed by").waitFor();
  more = { state: "handed_off", delivery_state: "unassigned", overdue: true };
  await page.reload();
  await page.getByText("You can cancel free of charge.", { exact: true }).waitFor();
  assert.equal(await page.getByRole("button", { name: /^Cancel/ }).count(), 1);
});
