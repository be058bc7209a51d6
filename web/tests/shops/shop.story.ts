/** A restaurant's own business at real nodes, on German phones. The city has no courier at first. */

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { after, before, describe } from "node:test";
import type { Locator, Page } from "playwright-core";
import { type Login, MARKUP, skip, toldCity } from "../city/devices.ts";
import { inTurn } from "../city/in-turn.ts";
import { DOOR, shows } from "../city/people.ts";
import { button, choose, de, fill, follow, press, says } from "../mistakes/german.ts";
import { closed, devices, logIn, look, open, sheet } from "../mistakes/phones.ts";

let kitchen: Page;
let desk: Page;
let guest: Page;

const ticket = () => kitchen.getByRole("article").last();
const details = () => ticket().locator("button.open").click();
const linkIn = (page: Page) => page.locator(".shop-link code").last().innerText();

const scan = async (within: Locator) => {
  const input = await within.locator("svg[width='220']").screenshot();
  return execFileSync(
    process.env.FD_ZBARIMG ?? "zbarimg",
    ["--quiet", "--raw", "--nodbus", "png:-"],
    { input },
  )
    .toString()
    .trim();
};

const chooseDoor = async (on: Page | Locator, label = "Street and number") => {
  await fill(on, label, "Calle Mayor 52");
  await on
    .getByRole("button", { name: /^Calle Mayor/ })
    .first()
    .click();
};

const enterCaller = async (page: Page) => {
  await fill(sheet(page), "Phone number", "611 99 88 77");
  await fill(sheet(page), "Name", `Rosa ${MARKUP}`);
  await chooseDoor(sheet(page), "Street, number and floor");
};

const sendAs = async (
  who: Login | undefined,
  route: string,
  body: object,
): Promise<Record<string, string>> => {
  const [method, path] = route.split(" ");
  const headers = new Headers({ "content-type": "application/json" });
  if (who)
    headers.set(
      "authorization",
      `Bearer ${(await sendAs(undefined, "POST /v1/login", who)).access_token}`,
    );
  const answer = await fetch(`${toldCity().nodes[1]}${path}`, {
    method,
    headers,
    body: JSON.stringify(body),
  });
  assert.ok(answer.ok, await answer.clone().text());
  return answer.json();
};

describe("a restaurant has business of its own", { skip }, () => {
  before(async () => {
    const { nodes, ...who } = toldCity();
    [kitchen, desk] = await Promise.all([
      open(`${nodes[1]}/kitchen/shop`),
      open(`${nodes[2]}/desk/orders`),
    ]);
    await press(kitchen, "Log in");
    await logIn(kitchen, who.kitchen);
    await logIn(desk, who.operator);
  });

  after(async () => {
    await devices.close();
    assert.deepEqual(devices.complaints, []);
  });

  const story = inTurn();

  story("guest comes by the QR code, and meets no competitor", async () => {
    await choose(kitchen, "The restaurant, with couriers on request");
    await fill(kitchen, "Name in the link", "Casa Marisól");
    await look(kitchen);
    await press(kitchen, "Save");
    await shows(kitchen, "/r/casa-marisol");
    guest = await open(await scan(kitchen.getByRole("main")));
    await look(kitchen);
    await kitchen.goto(`${toldCity().nodes[1]}/kitchen/`);
    await press(kitchen, "Start the shift");
    await shows(guest, "Tonkotsu ramen");
    await look(guest);
    await guest.getByRole("link", { name: "Order now" }).click();
    await says(guest, "The restaurant delivers itself, without a live map.");
    assert.equal(await guest.locator("a.back").count(), 0);
    await look(guest);
    await guest.locator(".about .more").click();
    await chooseDoor(sheet(guest));
    await guest.goto(new URL("/app/nothing", guest.url()).href);
    await guest.getByRole("main").getByRole("link").first().click();
    await guest
      .getByRole("button", { name: de("Add …") })
      .and(guest.getByLabel(/ramen/))
      .first()
      .click();
    await sheet(guest).getByRole("button", { name: /12,50/ }).click();
    await follow(guest, "View basket");
    await press(guest, "Continue");
    await logIn(guest, toldCity().customer);
    await choose(guest, "Cash");
    await press(guest, "Order and pay · …");
    await button(guest, "Change order").waitFor();
    assert.match((await guest.locator("a.back").getAttribute("href")) ?? "", /\/r\/res_/);
  });

  story("restaurant delivers by itself, with a link for its courier", async () => {
    await kitchen.getByRole("button", { name: /^10/ }).click();
    await button(ticket(), "Ready").waitFor();
    await details();
    await button(kitchen, "Call for …").waitFor();
    const own = await open(await scan(sheet(kitchen)));
    await look(kitchen);
    await press(sheet(kitchen), "Close");
    await shows(own, "Calle Mayor 52");
    await says(own, "Collect …");
    await press(own, "Out for delivery");
    await press(ticket(), "Failed", "Damaged or lost");
    await press(kitchen, "Undo");
    for (const page of [own, kitchen, guest]) await look(page);
    await press(ticket(), "Delivered");
    await says(own, "This link has ended.");
    await button(guest, "Change order").waitFor({ state: "detached" });
  });

  story("desk takes a telephone order, which the caller pays by a link", async () => {
    await look(desk);
    await press(desk, "Phone order");
    await sheet(desk)
      .getByRole("button", { name: /Casa Marisol/ })
      .click();
    await shows(sheet(desk), "Casa Marisol, Calle del Puerto 4");
    await enterCaller(desk);
    const pin = sheet(desk).locator(".map .sign");
    await fill(desk, "Street, number and floor", "Calle Mayor 52, 2B");
    await pin.waitFor();
    await fill(desk, "Street, number and floor", "Calle Mayor 5");
    await says(
      desk,
      "The pin still marks the earlier address. Choose a suggestion, or move the pin.",
    );
    await desk
      .getByRole("button", { name: /^Calle Mayor/ })
      .first()
      .click();
    await look(desk);
    await sheet(desk).getByRole("button", { name: /ramen/ }).click();
    await look(desk);
    await press(desk, "Add");
    await choose(desk, "Card, by a link in a text message");
    await button(desk, "Order for …").waitFor();
    await look(desk);
    await press(desk, "Order for …");

    guest = await open(await linkIn(desk));
    await button(guest, "Pay …").waitFor();
    for (const page of [desk, guest]) await look(page);
    await press(guest, "Pay …");
    await shows(kitchen, `Rosa ${MARKUP}`);
    await says(ticket(), "Paid");
  });

  story(
    "kitchen calls a courier for a cash order, and the recipient follows the link",
    async () => {
      const { nodes, ...who } = toldCity();
      const { courier_id } = await sendAs(who.courier, "POST /v1/delivery/signup", {
        vehicle: "bicycle",
      });
      await sendAs(who.operator, `POST /v1/admin/courier/${courier_id}/approve`, {});
      await sendAs(who.courier, "PUT /v1/delivery/me/online", { online: true });
      const courier = await open(`${nodes[1]}/courier/`);
      await press(courier, "Log in");
      await logIn(courier, who.courier);
      await press(kitchen, "Call a courier");
      await enterCaller(kitchen);
      await choose(kitchen, "Now");
      await fill(kitchen, "Cash to collect", "42,50");
      await button(kitchen, "Call for …").waitFor();
      await look(kitchen);
      await press(kitchen, "Call for …");
      await closed(kitchen);
      await shows(kitchen, "42,50");
      await details();
      await guest.goto(await linkIn(kitchen));
      await look(kitchen);
      await press(kitchen, "Change");
      await fill(kitchen, "Cash to collect", "24,50");
      await press(kitchen, "Save");
      await press(courier, "Accept", "I am at the restaurant");
      await button(courier, "I have the food").waitFor();
      await shows(courier, "24,50");
      await look(courier);
      await press(courier, "I have the food");
      await says(guest, "On its way");
      await shows(guest, "24,50");
      await guest.locator(".map .sign").waitFor();
      await look(guest);
      await press(courier, "I am at the door", "Yes, I am there");
      await courier.context().setGeolocation(DOOR);
      await button(courier, "I have the money").waitFor();
      await shows(courier, "24,50");
      await press(courier, "I have the money");
      await says(guest, "Handed over");
      await look(guest);
    },
  );

  story("operator sets a tariff, and the owner reads the evening's figures", async () => {
    const { nodes } = toldCity();
    await desk.goto(`${nodes[2]}/desk/people/restaurants`);
    await desk
      .getByRole("link", { name: /Casa Marisol/ })
      .first()
      .click();
    await press(desk, "Tariff and credit");
    await fill(desk, "Base fee", "6");
    await fill(desk, "Credit limit", "300");
    await look(desk);
    await press(desk, "Save");
    await closed(desk);
    await press(desk, "Record a payment");
    await fill(desk, "Amount received", "5");
    await press(desk, "Save");
    await closed(desk);
    await look(desk);
    await kitchen.goto(`${nodes[1]}/kitchen/couriers`);
    await shows(kitchen, "300,00");
    await says(kitchen, "Handed over");
    await look(kitchen);
    await kitchen.goto(`${nodes[1]}/kitchen/sales`);
    const kinds = kitchen.getByRole("row", { name: de("Own page") });
    await kinds.scrollIntoViewIfNeeded();
    assert.match(await kinds.innerText(), /1$/);
    await look(kitchen);
  });
});
