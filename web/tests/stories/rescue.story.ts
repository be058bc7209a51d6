/** Tests of the desk's tasks for stranded deliveries, in a browser. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { CourierHandOverRequest, Need, Order } from "../../src/core/schema.ts";
import { minutesAgo, orders } from "../stand-in/desk/made.ts";
import { overview } from "../stand-in/desk/queues.ts";
import { couriersFor } from "../stand-in/desk/rescue.ts";
import { deskPart } from "../stand-in/desk.ts";
import type { Part } from "../stand-in/server.ts";
import { openApps, skip } from "./opened.ts";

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
