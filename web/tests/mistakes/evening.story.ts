/** A bad evening at real nodes. Everybody has a German phone, and corrects mistakes by taps. */

import assert from "node:assert/strict";
import { after, before, describe } from "node:test";
import type { Page } from "playwright-core";
import { MARKUP, skip, toldCity } from "../city/devices.ts";
import { inTurn } from "../city/in-turn.ts";
import { DOOR, seesCourier, shows } from "../city/people.ts";
import { button, choose, de, fill, follow, press, says, unfold } from "./german.ts";
import { closed, devices, logIn, look, open, sheet } from "./phones.ts";

let customer: Page;
let kitchen: Page;
let courier: Page;
let desk: Page;

const fillBasket = async () => {
  await customer
    .getByRole("link", { name: /Casa Marisol/ })
    .and(customer.locator("[href*=res_]"))
    .first()
    .click();
  await customer
    .getByRole("button", { name: de("Add …") })
    .and(customer.getByLabel(/ramen/))
    .first()
    .click();
  await sheet(customer).getByRole("button", { name: /12,50/ }).click();
  await follow(customer, "View basket");
};

const accept = () => kitchen.getByRole("button", { name: /^10/ }).click();

const moveDoor = async (page: Page, street: string) => {
  await press(page, "Change order");
  await fill(sheet(page), "Street, number and floor", street);
  await sheet(page).getByRole("button", { name: street }).first().click();
  await look(page);
  await press(sheet(page), "Save");
  await closed(page);
};

describe("people correct their mistakes", { skip }, () => {
  before(async () => {
    const { nodes, ...who } = toldCity();
    [customer, kitchen, courier, desk] = await Promise.all([
      open(`${nodes[0]}/app/`),
      open(`${nodes[1]}/kitchen/`),
      open(`${nodes[1]}/courier/`),
      open(`${nodes[2]}/desk/`),
    ]);
    for (const page of [kitchen, courier]) await press(page, "Log in");
    await logIn(kitchen, who.kitchen);
    await logIn(courier, who.courier);
    await logIn(desk, who.operator);
    await press(kitchen, "Start the shift");
    await fill(customer, "Street and number", "Calle Mayor 52");
    await customer
      .getByRole("button", { name: /^Calle Mayor/ })
      .first()
      .click();
  });
  after(async () => {
    await devices.close();
    assert.deepEqual(devices.complaints, []);
  });
  const story = inTurn();

  story("desk slows the city down in the rain, and customers are told", async () => {
    await press(desk, "Slow down or pause");
    await fill(desk, "Notice for customers", `Starkregen ${MARKUP}`);
    await look(desk);
    await press(desk, "Announce");
    await says(sheet(desk), "Orders already taken");
    await press(desk, "Close");
    await look(desk);
    await customer.reload();
    await shows(customer, `Starkregen ${MARKUP}`);
    await look(customer);
    await fillBasket();
    await press(customer, "Continue");
    await logIn(customer, toldCity().customer);
    await fill(customer, "Phone number", "611 22 23 33");
    await choose(customer, "Cash");
    await look(customer);
    await press(customer, "Order and pay · …");
    await button(customer, "Change order").waitFor();
    await press(desk, "End now");
  });

  story("kitchen declines by mistake, and the customer mends address and basket", async () => {
    await press(customer, "Change order");
    await sheet(customer).getByRole("combobox").selectOption({ index: 2 });
    assert.ok(
      (await sheet(customer).getByRole("combobox").last().locator("option").count()) <= 100,
    );
    await Promise.all([customer.waitForEvent("dialog"), press(sheet(customer), "Close")]);
    await press(kitchen, "Decline", "Too many orders", "Undo");
    await look(kitchen);
    await accept();
    await moveDoor(customer, "Calle Mayor 56");
    await shows(customer, "Calle Mayor 56");
    await press(customer, "Change order");
    assert.equal(
      await sheet(customer).getByRole("combobox").count(),
      0,
      "too late for another time",
    );
    await press(sheet(customer), "Close");
    await press(customer, "Add dishes");
    await sheet(customer).getByRole("button", { name: /gyoza/ }).click();
    await press(sheet(customer), "Add · …", "Show the new price");
    await says(customer, "The order then costs … instead of ….");
    await look(customer);
    await press(customer, "Agree to pay …");
    await says(kitchen, "The customer would like to add:");
    await look(kitchen);
    await press(kitchen, "Add");
    await says(customer, "Added to your order:");
    await look(customer);
  });

  story("dishes that support adds wait for the customer's yes", async () => {
    const { nodes, operator } = toldCity();
    const order_id = /ord_\w+/.exec(customer.url())?.[0];
    const headers = new Headers({ "Content-Type": "application/json" });
    const ask = async (path: string, body?: object) => {
      const post = body && { method: "POST", body: JSON.stringify(body) };
      return (await fetch(nodes[0] + path, { headers, ...post })).json();
    };
    const { login, password } = operator;
    const { access_token } = await ask("/v1/login", { login, password });
    headers.set("Authorization", `Bearer ${access_token}`);
    const { lines, total } = (await ask(`/v1/order/${order_id}`)).receipt;
    const basket = [{ dish_id: lines[1].dish_id }];
    const expected_total = total.amount + lines[1].total.amount;
    const propose = () => ask(`/v1/order/${order_id}/addition`, { basket, expected_total });

    await propose();
    await desk.goto(`${nodes[2]}/desk/orders/${order_id}`);
    await says(desk, "The order is not changed yet. The customer must agree to … in their app.");
    await look(desk);
    await says(customer, "Nothing changes unless you agree.");
    await look(customer);
    await press(customer, "See the change", "Keep the order as it is");
    await button(desk, "Withdraw the request").waitFor({ state: "detached" });
    await propose();
    await press(customer, "See the change");
    await look(customer);
    await press(customer, "Agree to pay …");
    await says(kitchen, "The customer would like to add:");
    await press(kitchen, "Add");
    await kitchen.getByText(de("The customer would like to add:")).waitFor({ state: "detached" });
    assert.equal((await ask(`/v1/order/${order_id}`)).receipt.total.amount, expected_total);
    await follow(desk, "Overview");
  });

  story("kitchen takes ready back, and its step is sent although the page closes", async () => {
    await press(kitchen.getByRole("article"), "Ready");
    await says(customer, "Your food is ready.");
    await look(kitchen);
    await press(courier, "Accept");
    await press(kitchen, "Back to preparing");
    await customer.getByText(de("Your food is ready.")).first().waitFor({ state: "detached" });
    await press(kitchen.getByRole("article"), "Ready");
    await kitchen.reload();
    await says(customer, "Your food is ready.");
  });

  story("courier is not at the door yet, and the desk finds and corrects the caller", async () => {
    await press(courier, "I am at the restaurant");
    // Until the phone has heard that the food is ready, it asks for the code of the kitchen.
    await courier.locator(".ask-for .badge.good").waitFor();
    await press(courier, "I have the food", "I am at the door");
    await look(courier);
    await press(courier, "Yes, I am there");
    await says(customer, "… is at your door.");
    await look(courier);
    await press(courier, "I am not there yet");
    await says(customer, "… is on the way.");
    await follow(desk, "Orders");
    await shows(desk, "Ana V.", "Calle Mayor 56", "Carl");
    await look(desk);
    await fill(desk, "Search for an order or a person", "611222333");
    await desk.keyboard.press("Enter");
    await moveDoor(desk, "Calle Mayor 58");
    await shows(courier, "Calle Mayor 58");
    await look(desk);
  });

  story("all three write to each other, and their words stay text", async () => {
    await press(courier, "Chat", "I am at the back entrance.");
    await says(customer, "I am at the back entrance.");
    await look(customer);
    await press(customer, "Write to the courier");
    await fill(customer, "Your message", `Grüne Tür ${MARKUP}`);
    await press(customer, "Send");
    for (const page of [sheet(courier), desk]) await shows(page, `Grüne Tür ${MARKUP}`);
    await unfold(desk, "Chat");
    await choose(desk, "Courier");
    await press(desk, "Please call.");
    await says(sheet(courier), "Please call.");
    for (const page of [courier, desk]) await look(page);
    for (const page of [courier, customer]) await press(sheet(page), "Close");
  });

  story("wrong delivered is undone by the courier, and later by the desk", async () => {
    await courier.context().setGeolocation(DOOR);
    await seesCourier(customer, "at the door");
    await press(courier, "I am at the door", "I have the money", "Undo");
    await button(courier, "I am not there yet").waitFor();
    await look(courier);
    await press(courier, "I have the money");
    await press(customer, "Change the name on the receipt");
    await says(customer, "Customers can do this three times.");
    await fill(customer, "Person or company", "Vogel GmbH");
    await press(customer, "Save");
    await says(customer, "The new receipt is ready.");
    await look(customer);
    await desk.locator(".order > header .badge", { hasText: de("Completed") }).waitFor();
    await unfold(desk, "More actions");
    await press(desk, "Correct “delivered”");
    await choose(desk, "It is still on its way");
    await fill(sheet(desk), "Reason", "Vertippt");
    await look(desk);
    await press(sheet(desk), "Correct");
    await says(customer, "… is on the way.");
  });

  story("courier with a broken bike stays, and the customer gets a voucher", async () => {
    await press(courier, "Problem");
    await choose(courier, "I had an accident");
    await look(courier);
    assert.doesNotMatch(await sheet(courier).innerText(), /bezahlt|Bezahlung|vergütet/);
    await choose(courier, "My vehicle has broken down");
    await press(courier, "Report");
    await says(courier, "Support takes care of the order, and will tell you what happens next.");
    await look(courier);
    await unfold(desk, "More actions");
    await press(desk, "Give a voucher");
    await look(desk);
    await sheet(desk).getByRole("button", { name: /5,00/ }).click();
    await closed(desk);
    await follow(customer, "Back");
    await follow(customer, "Search");
    await fillBasket();
    await unfold(customer, "Coupon");
    await press(customer, "Use your voucher for …");
    await customer
      .getByText(/[-−]5,00/)
      .filter({ visible: true })
      .first()
      .waitFor();
    await look(customer);
  });

  story("forms ask before they lose input, and search answers while one types", async () => {
    await unfold(desk, "More actions");
    await press(desk, "Change order");
    await fill(sheet(desk), "Street, number and floor", "Calle Mayor 5");
    await sheet(desk)
      .getByRole("button", { name: /^Calle Mayor/ })
      .first()
      .waitFor();
    for (const key of ["ArrowDown", "Enter"]) await desk.keyboard.press(key);
    await sheet(desk)
      .getByRole("button", { name: /^Calle Mayor/ })
      .first()
      .waitFor({ state: "detached" });
    const [question] = await Promise.all([
      desk.waitForEvent("dialog"),
      press(sheet(desk), "Close"),
    ]);
    assert.match(question.message(), de("Discard what you have entered?"));
    await customer.goto(new URL("/app/", customer.url()).href);
    await customer.getByRole("searchbox").pressSequentially("gyoza", { delay: 150 });
    await customer.waitForURL(/gyoza/);
    await customer
      .getByRole("link", { name: /Pork gyoza/ })
      .first()
      .waitFor();
    await look(customer);
  });

  story("deductions and a pause are explained to those whom they concern", async () => {
    const order = desk.url();
    for (const [prefix, page, path] of [
      ["cou_", courier, "/courier/pay"],
      ["res_", kitchen, "/kitchen/earnings"],
    ] as const) {
      await desk.goto(order);
      await desk.locator(`main a[href*=${prefix}]`).first().click();
      await press(desk, "Bonus or deduction");
      await choose(desk, "Deduction");
      await fill(sheet(desk), "Amount", "20");
      await sheet(desk).getByRole("textbox").last().fill("Tasche");
      await press(sheet(desk), "Book …");
      await closed(desk);
      await page.goto(new URL(path, page.url()).href);
      await says(page, "Bonus or deduction");
    }
    await says(
      courier,
      "… will be deducted from your next earnings. Your statement shows the reason.",
    );
    await follow(desk, "Overview");
    await press(desk, "Slow down or pause");
    await choose(desk, "Pause");
    await press(desk, "Announce");
    await says(sheet(desk), "No deliveries");
    for (const [page, path] of [
      [customer, "/app/"],
      [kitchen, "/kitchen/"],
    ] as const) {
      await page.goto(new URL(path, page.url()).href);
      await says(page, "No deliveries");
    }
    await customer.getByRole("button", { name: /abhol/i }).last().waitFor();
    for (const page of [customer, kitchen, courier]) await look(page);
  });
});
