/**
 * Tests with several people who use the apps at the same time, each on their own device and at
 * different nodes of a running city. They wait for content of the pages and never for a fixed time.
 */

import assert from "node:assert/strict";
import { after, afterEach, before, describe } from "node:test";
import type { Page } from "playwright-core";
import { rings } from "../bells.ts";
import { unfold, unfoldCheckout } from "../unfold.ts";
import { type City, Devices, MARKUP, PHONE, skip, toldCity } from "./devices.ts";
import { inTurn } from "./in-turn.ts";
import {
  arrive,
  backToOrders,
  chooseAgain,
  column,
  cook,
  DISH,
  DOOR,
  fetchFood,
  findRamen,
  isStored,
  logIn,
  numberOn,
  OPTION,
  openCourier,
  openDesk,
  openKitchen,
  press,
  RESTAURANT,
  seesCourier,
  shows,
  status,
  steps,
  ticket,
  toPay,
} from "./people.ts";

/** Position on a street between the restaurant and the customer. */
const CORNER = { latitude: 43.5532, longitude: -5.9162 };

const KITCHEN_NOTE = `No onions ${MARKUP}`;
const DOOR_NOTE = `Ring twice ${MARKUP}`;

describe("several people use a running city", { skip }, () => {
  const devices = new Devices();
  let city: City;
  let customer: Page;
  let courier: Page;
  let tablets: [Page, Page];
  let desk: Page;

  before(async () => {
    city = toldCity();
    const [first = "", second = "", third = ""] = city.nodes;
    // The customer's page is loaded from the node that will be killed later.
    [customer, courier, desk, ...tablets] = await Promise.all([
      devices.open(`${first}/app/`, PHONE),
      openCourier(devices, second, city.courier),
      openDesk(devices, third, city.operator),
      openKitchen(devices, second, city.kitchen),
      openKitchen(devices, third, city.kitchen),
    ]);
  });
  afterEach(() => devices.draw());
  after(async () => {
    await devices.close();
    assert.deepEqual(devices.complaints, []);
  });

  const story = inTurn(devices);

  story("new customer orders a dish, which is cooked, delivered and rated", async () => {
    await findRamen(customer);
    await press(customer, "Continue");
    await logIn(customer, city.customer);
    await unfoldCheckout(customer);
    await customer.getByLabel("Note for the courier").fill(DOOR_NOTE);
    await customer.getByRole("textbox", { name: "Note for the restaurant" }).fill(KITCHEN_NOTE);
    await customer.getByRole("switch", { name: /^Hand it over with a PIN/ }).click();
    await press(customer, toPay);
    const number = await numberOn(customer);
    await shows(status(customer), "Waiting for the restaurant to accept your order.");
    await shows(ticket(tablets[0], number), DISH, OPTION, KITCHEN_NOTE);
    await cook(tablets[0], number);
    await shows(status(customer), "Your food is ready.");

    await fetchFood(courier, number);
    await shows(courier, RESTAURANT, DISH, OPTION);
    await press(courier, "I have the food");
    await shows(courier, DOOR_NOTE);
    await shows(status(customer), RESTAURANT, `Ana${MARKUP} is on the way.`);
    await courier.context().setGeolocation(DOOR);
    await arrive(courier);
    await shows(status(customer), "is at your door.");
    const pin = await customer.locator(".pin-card .number").textContent();
    assert.match(pin ?? "", /^\d{4}$/);
    for (const digit of pin ?? "") await press(courier, digit);
    await press(courier, "Delivered");
    await courier.getByText("Waiting for offers").waitFor();

    await customer.getByRole("heading", { name: "Enjoy your meal!" }).waitFor();
    await customer.getByRole("link", { name: "Rate your order" }).click();
    await customer.getByRole("group", { name: RESTAURANT }).getByLabel("5 stars").check();
    await press(customer, "Send");
    await customer.getByRole("link", { name: "Change my rating" }).waitFor();
    assert.equal((await steps(desk, number)).at(-1), "Completed");
    await shows(desk, RESTAURANT, DISH, OPTION, KITCHEN_NOTE);
  });

  story("customer can pay with another card after one was declined", async () => {
    await chooseAgain(customer);
    await unfold(customer, "Pay with");
    await customer.getByRole("radio", { name: /^Test card that is declined/ }).check();
    await press(customer, toPay);
    await customer.getByRole("heading", { name: "The payment was declined" }).waitFor();
    await customer.getByRole("radio", { name: /^Test card(?! that)/ }).check();
    await press(customer, /^Pay €/);
    const number = await numberOn(customer);
    await shows(status(customer), "Waiting for the restaurant to accept your order.");
    await ticket(tablets[0], number).getByRole("button", { name: "20 min" }).click();
  });

  story("double tap makes only one order, and both tablets of the restaurant ring", async () => {
    const [one, other] = tablets;
    await Promise.all(tablets.map((tablet) => rings(tablet, false)));
    await chooseAgain(customer);
    await customer.getByRole("button", { name: toPay }).dblclick();
    const number = await numberOn(customer);
    await Promise.all(tablets.map((tablet) => rings(tablet, true)));
    await ticket(other, number).waitFor();
    assert.equal(await column(other, "New").getByRole("article").count(), 1);

    // One tablet accepts the order, and both stop ringing.
    await ticket(one, number).getByRole("button", { name: "20 min" }).click();
    await Promise.all(tablets.map((tablet) => rings(tablet, false)));
    await column(other, "Preparing").getByText(number).waitFor();
    await backToOrders(customer);
    const cards = customer.getByRole("listitem").filter({ hasText: RESTAURANT });
    await cards.nth(2).waitFor();
    assert.equal(await cards.count(), 3, "one for each story");
    await customer.goBack();
  });

  story("steps that a courier makes without a network arrive once", async () => {
    await chooseAgain(customer);
    await press(customer, toPay);
    const number = await numberOn(customer);
    await cook(tablets[1], number);
    await fetchFood(courier, number);
    await shows(status(customer), "is at the restaurant.");
    await isStored(courier);
    await courier.context().setOffline(true);
    // The offline mode can let a request pass while the page reloads.
    await courier.context().route("**/batch", (route) => route.abort());
    await press(courier, "I have the food");
    // The earlier step waits too if the network went before its answer came.
    await courier.getByText(/(One update is|2 updates are) waiting to be sent/).waitFor();
    await courier.reload();
    await courier.context().setGeolocation(DOOR);
    await arrive(courier);
    await press(courier, "Delivered");
    await courier.getByText(/[34] updates are waiting to be sent/).waitFor();
    await shows(status(customer), "is at the restaurant.");

    await courier.context().unroute("**/batch");
    await courier.context().setOffline(false);
    await customer.getByRole("heading", { name: "Enjoy your meal!" }).waitFor();
    await courier.getByText("waiting to be sent").waitFor({ state: "hidden" });
    const told = await steps(desk, number);
    for (const step of ["Picked up", "At the door", "Delivered"]) {
      assert.equal(told.filter((one) => one === step).length, 1, `${step}: ${told.join(", ")}`);
    }
  });

  story("customer's map continues after the node that served the page was killed", async () => {
    await chooseAgain(customer);
    await press(customer, toPay);
    const number = await numberOn(customer);
    await cook(tablets[0], number);
    await fetchFood(courier, number);
    await press(courier, "I have the food");
    await seesCourier(customer, "on the way");
    await isStored(customer);
    process.kill(city.firstNode, "SIGKILL");
    await courier.context().setGeolocation(CORNER);
    await courier.context().setGeolocation(DOOR);
    await seesCourier(customer, "at the door");
    // The page can also be opened again, because the device has stored it.
    await customer.reload();
    await seesCourier(customer, "at the door");
    await arrive(courier);
    await shows(status(customer), "is at your door.");
    await press(courier, "Delivered");
    await customer.getByRole("heading", { name: "Enjoy your meal!" }).waitFor();
  });
});
