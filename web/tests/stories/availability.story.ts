/** Tests that customers learn of missing couriers before they pay, and what they can do. */

import { test } from "node:test";
import { press, toPay } from "../city/people.ts";
import { Orders } from "../stand-in/customer/orders.ts";
import { inMinutes, restaurants } from "../stand-in/customer/restaurants.ts";
import { type Part, refuse } from "../stand-in/server.ts";
import { unfold } from "../unfold.ts";
import { openApps, skip } from "./opened.ts";
import { returns } from "./returns.ts";

test("missing couriers are named early, and pages recover when one comes", { skip }, async (t) => {
  let hasCourier = false;
  const orders = new Orders(0);
  const slot = `${inMinutes(180).slice(0, 13)}:00:00.000Z`;
  const town: Part = {
    "GET /v1/restaurants": () => {
      const courier_shortage = hasCourier ? undefined : ({ why: "nobody", refused: true } as const);
      return { data: restaurants.map((one) => ({ ...one, courier_shortage })), has_more: false };
    },
    "POST /v1/quotes": ({ body }) => {
      if (hasCourier || body.fulfilment === "pickup" || body.when !== "asap")
        return orders.quote(body);
      throw refuse(409, "no_courier", { why: "nobody", slots: [slot] });
    },
  };
  const look = { serviceWorkers: "block", reducedMotion: "reduce" } as const;
  const { open, context } = await openApps(t, [town], look);
  await context.clock.install();
  const page = await open("/app/");
  await returns(page);
  const notice = page.getByRole("status").filter({ hasText: "No courier is available right now." });
  const canPay = () => page.getByRole("button", { name: toPay, disabled: false }).waitFor();
  const courierComes = async () => {
    await notice.getByRole("button", { name: /^Deliver later/ }).waitFor();
    hasCourier = true;
    await context.clock.runFor(16_000);
    await notice.waitFor({ state: "detached" });
  };
  await courierComes();

  hasCourier = false;
  await page.getByRole("link", { name: /2 dishes are in your basket/ }).click();
  await press(page, "Show other options");
  await notice.getByRole("button", { name: /^Deliver later/ }).click();
  await canPay();
  await unfold(page, "When?");
  await page.getByRole("radio", { name: "As soon as possible" }).check();
  await notice.getByRole("button", { name: "Switch to pickup" }).click();
  await canPay();
  await returns(page);
  await courierComes();
  await canPay();
});

test("a closed restaurant offers its first slot, not its opening time", { skip }, async (t) => {
  const id = restaurants.find(({ name }) => name === "Plaza Burger")?.restaurant_id ?? "";
  const from = `${inMinutes(240).slice(0, 13)}:15:00.000Z`;
  const days = [{ date: from.slice(0, 10), slots: [{ from, to: from.replace(":15", ":30") }] }];
  const slots: Part = {
    "GET /v1/restaurants/{id}/slots": () => ({ restaurant_id: id, fulfilment: "delivery", days }),
  };
  const { open } = await openApps(t, [slots], { serviceWorkers: "block" });
  const page = await open("/app/");
  await returns(page);
  await page.getByRole("link", { name: /Plaza Burger/ }).click();
  const asked = page.waitForRequest((it) => new URL(it.url()).searchParams.get("at") === from);
  await page.getByRole("button", { name: "Order for later" }).click();
  await asked;
});
