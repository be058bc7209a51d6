/** One login in two real cities behind a directory. `node/tests/it/cities/browser.rs` starts them. */

import assert from "node:assert/strict";
import { after, afterEach, describe } from "node:test";
import type { Page } from "playwright-core";
import { Devices, loginOf, PHONE, skip, told } from "../city/devices.ts";
import { inTurn } from "../city/in-turn.ts";
import { backToOrders, logIn, numberOn, press, shows, toPay } from "../city/people.ts";

const follow = (page: Page, name: string | RegExp) => page.getByRole("link", { name }).click();

/** Enters an address, waits for the picture of the city's restaurant, and chooses a dish. */
const fillBasket = async (page: Page, city: string, street: string) => {
  await page.getByLabel("Street and number").fill(street);
  await press(page, new RegExp(`^${street}`));
  await page.waitForFunction(
    (picture) => document.querySelector<HTMLImageElement>(picture)?.naturalWidth,
    `.restaurant img[src$="?city=${city.toLowerCase()}"]`,
  );
  await page.locator(".restaurant").getByText(`Ramen ${city}`).click();
  await press(page, "Add Tonkotsu ramen");
  await press(page, "Add · €12.50");
};

/** Orders, and finds the order again after a reload, with a tile of the city's map. */
const order = async (page: Page, slug: string) => {
  await press(page, toPay);
  const number = await numberOn(page);
  await page.reload({ waitUntil: "commit" });
  const tile = await page.waitForResponse(
    (it) => it.url().includes("/map/") && it.status() === 200,
  );
  assert.equal(tile.headers()["fd-city"], slug);
  assert.equal(await numberOn(page), number);
};

describe("one login in two cities", { skip }, () => {
  const devices = new Devices();
  let customer: Page;
  afterEach(() => devices.draw());
  after(async () => {
    await devices.close();
    assert.deepEqual(devices.complaints, []);
  });
  const story = inTurn(devices);

  story("customer chooses a city and orders", async () => {
    customer = await devices.open(`${told("FD_NODES")}/app/`, { ...PHONE, permissions: [] });
    await follow(customer, "Marisol");
    await fillBasket(customer, "Marisol", "Calle Mayor 58");
    await follow(customer, "View basket");
    await press(customer, "Continue");
    await logIn(customer, loginOf("FD_CUSTOMER"));
    await order(customer, "marisol");
  });

  story("customer orders in the other city without a second login", async () => {
    await customer.goto(`${told("FD_NODES")}/?city=ribera`);
    await fillBasket(customer, "Ribera", "Rua do Sol 28");
    await follow(customer, "View basket");
    await order(customer, "ribera");
  });

  story("list has the orders of both cities, and each opens in its own", async () => {
    await backToOrders(customer);
    await shows(customer, "Ramen Marisol", "Ramen Ribera");
    await devices.draw();
    await follow(customer, "Ramen Marisol");
    await numberOn(customer);
  });

  story("login in the visited city also finds the orders at home", async () => {
    const other = await devices.open(`${told("FD_NODES")}/app/orders?city=ribera`, PHONE);
    await press(other, "Log in");
    await logIn(other, loginOf("FD_CUSTOMER"));
    await shows(other, "Ramen Marisol", "Ramen Ribera");
  });

  story("operator links their two accounts, and the desk shows both cities", async () => {
    const operator = loginOf("FD_OPERATOR", "FD_OPERATOR_PASSWORD");
    const desk = await devices.open(`${told("FD_NODES")}/desk/?city=marisol`, PHONE);
    await logIn(desk, operator);
    await follow(desk, "Marisol: change city");
    await follow(desk, /^Ribera.*confirm your account/);
    await desk.getByLabel("Password in Ribera").fill(operator.password);
    await devices.draw();
    await press(desk, "Link accounts");
    await desk.getByRole("dialog").waitFor({ state: "detached" });
    await follow(desk, "Ribera: change city");
    for (const name of [/^Marisol.*1 open order/, /^Ribera.*1 open order/]) {
      await desk.getByRole("link", { name }).waitFor();
    }
  });
});
