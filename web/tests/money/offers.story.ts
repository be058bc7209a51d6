/** Offers from the owner's form to their results. The city's clock shows noon on a Tuesday. */

import assert from "node:assert/strict";
import { after, afterEach, before, describe } from "node:test";
import type { Page } from "playwright-core";
import type { Coupon, Me, Order } from "../../src/core/schema.ts";
import { Devices, PHONE, skip, told, toldCity } from "../city/devices.ts";
import { inTurn } from "../city/in-turn.ts";
import { type Api, apiAt } from "../city/menu.ts";
import { logIn, numberOn, openDesk, openKitchen, press, shows, toPay } from "../city/people.ts";
import { unfold } from "../unfold.ts";

const dish = (ref: string, price: number) => ({
  ref,
  title: { en: ref },
  price,
  no_allergens: true,
});
const MENU = {
  categories: [
    { ref: "pizzas", title: { en: "Pizzas" }, dishes: ["Margherita", "Funghi"] },
    { ref: "drinks", title: { en: "Drinks" }, dishes: ["Lemonade"] },
  ],
  dishes: [dish("Margherita", 900), dish("Funghi", 1_100), dish("Lemonade", 300)],
};

const sheet = (page: Page) => page.getByRole("dialog");
const follow = (page: Page, name: string | RegExp) =>
  page.getByRole("link", { name }).first().click();
const choose = (page: Page, name: string, role: "radio" | "checkbox" = "radio") =>
  page.getByRole(role, { name, exact: true }).check();

describe("offers in a running city", { skip }, () => {
  const devices = new Devices();
  const story = inTurn(devices);
  let operator: Api;
  let owner: Page;
  let ana: Page;
  let desk: Page;
  let menu: string;
  let account: string;

  const save = async (page: Page, name: string) => {
    await devices.draw();
    await sheet(page).getByRole("button", { name, exact: true }).click();
    await sheet(page).waitFor({ state: "hidden" });
  };
  const checkOut = async (...dishes: string[]) => {
    await ana.goto(menu);
    for (const name of dishes) await press(ana, `Add ${name}`);
    await follow(ana, /View basket/);
  };
  /** Places the order, and returns it after the kitchen has handed it over. */
  const collect = async () => {
    await devices.draw();
    await ana.getByRole("button", { name: toPay, disabled: false }).click();
    await numberOn(ana);
    const id = /ord_\w+/.exec(ana.url())?.[0];
    const path = `/restaurant/${told("FD_RESTAURANT")}/order/${id}/status`;
    const customer = await apiAt(new URL(menu).origin, toldCity().customer);
    await shows(ana, "Waiting for the restaurant");
    await operator.send("PATCH", path, { status: "accepted" });
    const order = await customer.send<Order>("GET", `/v1/order/${id}`);
    if (order.when !== "asap") return order;
    await operator.send("PATCH", path, { status: "ready" });
    await operator.send("PATCH", path, { status: "handed_over", pin: order.pickup_pin });
    return order;
  };

  before(async () => {
    const city = toldCity();
    const node = city.nodes[0] ?? "";
    operator = await apiAt(node, city.operator);
    account = (await (await apiAt(node, city.customer)).send<Me>("GET", "/v1/me")).account_id;
    const staff = await apiAt(node, city.kitchen);
    await staff.replace(`/v1/restaurant/${told("FD_RESTAURANT")}/menu`, MENU);
    [owner, ana, desk] = await Promise.all([
      openKitchen(devices, node, city.kitchen),
      devices.open(`${node}/app/`, PHONE),
      openDesk(devices, node, city.operator),
    ]);
  });
  afterEach(() => devices.draw());
  after(async () => {
    await devices.close();
    assert.deepEqual(devices.complaints, []);
  });

  story("owner makes two for one on pizzas, Tuesday 17 to 19", async () => {
    await follow(owner, "Manage");
    await follow(owner, /^Offers and coupons/);
    await press(owner, "Create an offer");
    await choose(owner, "Pizzas", "checkbox");
    await choose(owner, "Tuesday", "checkbox");
    await sheet(owner).getByLabel(/^From/).fill("17:00");
    await press(owner, "Save");
    await shows(owner, "Enter both times, or none.");
    await sheet(owner).getByLabel(/^To\b/).fill("19:00");
    await save(owner, "Save");
    await shows(owner, "2 for 1", "Pizzas · Tue 17:00–19:00", "Without a code");
  });

  story("customer learns what is missing, and gets the offer by ordering ahead", async () => {
    await ana.getByLabel("Street and number").fill("Calle Mayor 58");
    await press(ana, /^Calle Mayor 58/);
    await follow(ana, "Casa Marisol");
    await shows(ana, "Pizzas · Tue 17:00–19:00 · not at this time");
    menu = ana.url();
    await checkOut("Margherita");
    await press(ana, "Log in or sign up");
    await logIn(ana, toldCity().customer);
    await shows(ana, "2 for 1: order for Tue 17:00–19:00.");
    await unfold(ana, "When?");
    await choose(ana, "Later");
    await ana.getByLabel("Time", { exact: true }).selectOption({ label: "17:30" });
    await shows(ana, "2 for 1: add 1 more dish of this offer.");
    await ana.goto(new URL("/app/", menu).href);
    await shows(ana.getByRole("link", { name: "Casa Marisol" }), "2 for 1 · selected dishes");
    await devices.draw();
    await ana.goto(menu);
    await shows(ana.locator(".dish", { hasText: "Funghi" }), "2 for 1");
    assert.equal(await ana.locator(".dish", { hasText: "2 for 1" }).count(), 2);
    await devices.draw();
    await checkOut("Funghi", "Lemonade");
    await shows(ana, "2 for 1: you save €9.00.");
    const { receipt } = await collect();
    assert.deepEqual(
      receipt.lines.map(({ discount }) => discount.amount),
      [405, 495, 0],
    );
  });

  story("owner sees what the offer has brought and cost", async () => {
    await owner.reload();
    const facts = owner.locator(".card", { hasText: "2 for 1" }).locator(".facts");
    await shows(facts, "€14.00");
    const words = (await facts.innerText()).replaceAll(/\s+/g, " ");
    assert.equal(words, "Uses 1 New customers 1 Sales after discount €14.00 Cost so far €9.00");
  });

  story("operator makes a stamp card with a budget, and a full card is redeemed", async () => {
    await desk.goto(new URL("/desk/city/coupons", menu).href);
    await press(desk, "Create an offer");
    await choose(desk, "Stamp card");
    await sheet(desk).getByLabel("Stamps on a full card").fill("1");
    await shows(desk, "Enter a budget");
    await sheet(desk)
      .getByLabel(/^Budget/)
      .fill("100");
    await sheet(desk)
      .getByLabel(/^Total uses/)
      .fill("50");
    await save(desk, "Create an offer");
    await press(desk, /^Edit: −€10.00 after/);
    await sheet(desk)
      .getByLabel(/^Total uses/)
      .fill("");
    await save(desk, "Edit");
    const { data } = await operator.send<{ data: Coupon[] }>("GET", "/v1/admin/coupons");
    const card = data.find((it) => it.every_nth_order === 2);
    assert.deepEqual([card?.budget, card?.total], [10_000, undefined]);

    await ana.goto(menu);
    await shows(ana, "0 of 1 stamps");
    await press(ana, /^Calle Mayor 58/);
    await choose(ana, "Pickup");
    await choose(ana, "As soon as possible");
    await press(ana, "Show the menu");
    await checkOut("Funghi");
    await collect();
    await checkOut("Funghi");
    await shows(ana, "you save €10.00.");
  });

  story("voucher shows its rest, and a refund of its dish fills it up", async () => {
    const [path, key] = [`/v1/admin/account/${account}/vouchers`, { "Idempotency-Key": "a" }];
    await operator.send("POST", path, { amount: 2_000, reason: "cold" }, key);
    await ana.reload();
    await unfold(ana, "Coupon");
    await press(ana, "Use your voucher for €20.00");
    await shows(
      ana,
      "You save €11.00. €9.00 stays on your voucher.",
      "does not apply together with a code",
    );
    const { order_id } = await collect();
    await desk.goto(new URL(`/desk/orders/${order_id}`, menu).href);
    await press(desk, "Refund");
    await sheet(desk)
      .getByRole("button", { name: /Funghi/ })
      .last()
      .click();
    await sheet(desk)
      .getByRole("radio", { name: /restaurant/i })
      .check();
    await sheet(desk).getByLabel("Reason").fill("burnt");
    await save(desk, "Refund");
    await shows(desk, "€11.00 to the voucher");
    await ana.reload();
    await shows(ana, "€11.00 went back to your voucher.");
  });
});
