/**
 * One evening at a running node, in the engine that `FD_ENGINE` names. The browser prints by itself,
 * into PDF files.
 */

import assert from "node:assert/strict";
import { after, before, describe } from "node:test";
import type { Page } from "playwright-core";
import { rings } from "../bells.ts";
import { Devices, PHONE, told, toldCity } from "../city/devices.ts";
import { inTurn } from "../city/in-turn.ts";
import {
  arrive,
  chooseAgain,
  column,
  cook,
  DISH,
  DOOR,
  fetchFood,
  findRamen,
  logIn,
  numberOn,
  OPTION,
  openCourier,
  openDesk,
  openKitchen,
  press,
  RESTAURANT,
  shows,
  status,
  steps,
  ticket,
  toPay,
} from "../city/people.ts";
import { ENGINES } from "./engines.ts";
import { Printer } from "./printer.ts";

const engine = ENGINES.find((name) => name === told("FD_ENGINE"));
assert.ok(engine, `FD_ENGINE must be one of ${ENGINES}`);
const IPAD = { viewport: { width: 1024, height: 768 } };
const BUSY_ORDERS = 4;

describe(`an evening in ${engine}`, () => {
  const printer = new Printer();
  const devices = new Devices({ engine, prints: printer.folder });
  const city = toldCity();
  const [node = ""] = city.nodes;
  let customer: Page;
  let courier: Page;
  let kitchen: Page;
  let first: string;
  const busy: string[] = [];

  before(async () => {
    kitchen = await openKitchen(devices, node, city.kitchen, { look: IPAD, prints: true });
    courier = await openCourier(devices, node, city.courier);
    customer = await devices.open(`${node}/app/`, PHONE);
  });
  after(async () => {
    await devices.close();
    printer.close();
    assert.deepEqual(devices.complaints, []);
  });

  /** Waits for the next printouts. Each must be one page that begins with this word. */
  const printsTickets = async (...numbers: string[]) => {
    const printouts = await printer.take(numbers.length);
    const found = printouts.map(({ pages }) => pages.map((text) => text.trim().split(/\s/)[0]));
    assert.deepEqual(
      found,
      numbers.map((number) => [number]),
    );
    for (const { pages, width_mm, height_mm } of printouts) {
      assert.match(`${pages}`, /Tonkotsu ramen.*One egg.*Casa Marisol/s);
      assert.doesNotMatch(`${pages}`, /Preparing|Print the ticket/);
      assert.ok(height_mm > width_mm, "the ticket lies sideways");
      // The others take the size of the paper from the printer.
      if (engine === "chromium") assert.equal(width_mm, 72);
    }
    return printouts;
  };

  const story = inTurn(devices);

  story("customer orders, and the kitchen rings, cooks and prints the ticket", async () => {
    await findRamen(customer);
    await press(customer, "Continue");
    await logIn(customer, city.customer);
    await customer.getByRole("button", { name: toPay }).waitFor();
    await devices.draw();
    await press(customer, toPay);
    first = await numberOn(customer);
    await shows(ticket(kitchen, first), DISH, OPTION);
    await rings(kitchen, true);
    await cook(kitchen, first);
    await printsTickets(first);
    await shows(status(customer), "Your food is ready.");
  });

  story("courier delivers the order, and the desk shows its steps", async () => {
    await courier.getByRole("button", { name: "Accept", exact: true }).waitFor();
    await devices.draw();
    await fetchFood(courier, first);
    await press(courier, "I have the food");
    await shows(status(customer), "is on the way.");
    await devices.draw();
    await courier.context().setGeolocation(DOOR);
    await arrive(courier);
    await press(courier, "Delivered");
    await shows(customer, "Enjoy your meal!");
    const desk = await openDesk(devices, node, city.operator, IPAD);
    await devices.draw();
    assert.equal((await steps(desk, first)).at(-1), "Completed");
    await shows(desk, RESTAURANT, DISH);
  });

  story("busy kitchen accepts every new order, and prints each ticket once", async () => {
    while (busy.length < BUSY_ORDERS) {
      await chooseAgain(customer);
      await press(customer, toPay);
      busy.push(await numberOn(customer));
    }
    for (const number of busy) await ticket(kitchen, number).waitFor();
    assert.equal(await column(kitchen, "New").getByRole("article").count(), BUSY_ORDERS);
    await devices.draw();
    for (const number of busy) {
      await ticket(kitchen, number).getByRole("button", { name: "20 min" }).click();
      await column(kitchen, "Preparing").getByText(number).waitFor();
    }
    await printsTickets(...busy);
    await rings(kitchen, false);
  });

  story("after a reload, the kitchen prints only the ticket that a cook asks for", async () => {
    const [number = ""] = busy.slice(-1);
    await kitchen.reload();
    await ticket(kitchen, number).getByRole("button", { name: "Details" }).click();
    await press(kitchen, "Print the ticket");
    const [copy] = await printsTickets("COPY:");
    assert.ok(`${copy?.pages}`.includes(number));
  });

  story("kitchen checks its device, and the test ticket is printed on one page", async () => {
    await kitchen.goto(`${node}/kitchen/check`);
    await press(kitchen, "Try: Storage");
    await shows(kitchen.getByRole("region", { name: "Storage" }), "Works");
    await press(kitchen, "Try: Printing");
    const [paper] = await printer.take(1);
    assert.equal(paper?.pages.length, 1);
    assert.match(`${paper?.pages}`, /^\s*Test ticket/);
    await press(kitchen, "Yes");
    await shows(kitchen.getByRole("region", { name: "Printing" }), "If a dialog opened");
  });

  story("customer prints the receipt of a running order", async () => {
    await press(customer, "Receipt");
    await shows(customer.getByRole("dialog"), "Calle del Puerto 4");
    await press(customer, "Print or save");
    const [receipt] = await printer.take(1);
    assert.equal(receipt?.pages.length, 1);
    // A browser may put a line with the page's title above it.
    const whole = /^([^\n]*\n)?\s*Receipt.*Tonkotsu ramen.*€14\.00.*Calle del Puerto 4/s;
    assert.match(`${receipt?.pages}`, whole);
    assert.doesNotMatch(`${receipt?.pages}`, /Print or save/);
    assert.deepEqual(await printer.take(0), []);
  });
});
