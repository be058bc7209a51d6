/** Tests in a browser how operators set the limits of vehicles, and how couriers see them. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { courierCity } from "../stand-in/courier-city.ts";
import { deskPart } from "../stand-in/desk.ts";
import { LIMITS } from "../stand-in/vehicles.ts";
import { openApps, skip } from "./opened.ts";

const PHONE = { viewport: { width: 390, height: 844 } };

test("operator lets cars carry four orders, and the other limits stay", { skip }, async (t) => {
  const { open, node } = await openApps(t, [deskPart()], PHONE);
  const page = await open("/desk/city/dispatch");
  await page.getByLabel("Mobile number or e-mail").fill("operator@marisol.example");
  await page.getByLabel("Password").fill("correct horse");
  await page.keyboard.press("Enter");
  await page.getByText("Refuse deliveries without a courier").click();
  await page.getByRole("region", { name: "Car" }).getByLabel("Orders at once").fill("4");
  await page.getByRole("button", { name: "Apply changes" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Apply changes" }).click();
  await page.getByText("The changes were saved.").first().waitFor();
  const { now } = await (await fetch(`${node.url}/v1/admin/dispatch`)).json();
  const car = { ...LIMITS.car, orders: 4 };
  assert.deepEqual(now, { ...LIMITS, car, refuse_without_courier: true, road_fees: false });
});

test("courier sees the load and range of the vehicle that they choose", { skip }, async (t) => {
  const { open } = await openApps(t, [courierCity().part], PHONE);
  const page = await open("/courier/");
  await page.getByRole("button", { name: "Log in" }).click();
  await page.getByRole("button", { name: "Use a password" }).click();
  await page.getByLabel("Mobile number or e-mail").fill("courier@marisol.example");
  await page.getByRole("dialog").getByLabel("Password").fill("correct horse battery");
  await page.keyboard.press("Enter");
  await page.getByText(/16 portions.*12.km/).waitFor();
  await page.getByLabel("Car", { exact: true }).click();
  await page.getByText(/80 portions.*50.km/).waitFor();
});
