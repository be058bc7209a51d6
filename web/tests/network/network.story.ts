/**
 * A customer, a kitchen and a courier log in and handle two orders on bad networks. `FD_SEED`
 * repeats the losses of an earlier run.
 */

import assert from "node:assert/strict";
import { after, before, describe } from "node:test";
import { setTimeout as pause } from "node:timers/promises";
import type { BrowserContext, BrowserContextOptions, Locator, Page } from "playwright-core";
import { hearBells } from "../bells.ts";
import { type City, Devices, PHONE, skip, TABLET, toldCity } from "../city/devices.ts";
import { inTurn } from "../city/in-turn.ts";
import {
  arrive,
  chooseAgain,
  column,
  DOOR,
  findRamen,
  KITCHEN,
  numberOn,
  press,
  shows,
  status,
  ticket,
  toPay,
} from "../city/people.ts";
import { unfold } from "../unfold.ts";
import { BadNetwork } from "./bad-network.ts";
import { openWitness } from "./witness.ts";

const SEED = process.env.FD_SEED ?? String(Math.floor(Math.random() * 1e6));
const GAP_MS = 60_000;
/** Longer than an app repeats a request by itself. */
const SHORT_GAP_MS = 22_000;
const REFRESH = "POST /v1/token/refresh";
const NEWCOMER = "+34699000077";
const STEPS = [
  ...["placed", "accepted", "ready", "completed"].map((it) => `order.${it}`),
  ...["assigned", "at_store", "picked_up", "at_door", "delivered"].map((it) => `delivery.${it}`),
];

/** Runs in the page. Its storage refuses a `Blob`, and everything while `isStorageLost` is set. */
const breakableStorage = () => {
  const guard = (owner: object, name: string, fails: (value: never) => unknown) => {
    const own = Reflect.get(owner, name);
    Reflect.set(owner, name, function (this: unknown, ...values: never[]) {
      if (fails(values[0] as never)) throw new DOMException(`${name} fails`, "UnknownError");
      return own.apply(this, values);
    });
  };
  const isLost = () => Reflect.get(window, "isStorageLost");
  const hasBlob = (value: unknown): boolean =>
    value instanceof Blob || (value instanceof Object && Object.values(value).some(hasBlob));
  guard(IDBObjectStore.prototype, "put", hasBlob);
  guard(IDBDatabase.prototype, "transaction", isLost);
  guard(IDBFactory.prototype, "open", isLost);
  guard(Storage.prototype, "setItem", isLost);
};

const button = (within: Page | Locator, name: string | RegExp) =>
  within.getByRole("button", { name, exact: true });

/** Taps like a person: again, whenever the button is back and has not led to the goal. */
const tapUntil = async (tapped: Locator, goal: Locator | Promise<unknown>) => {
  const reached = goal instanceof Promise ? goal : goal.first().waitFor();
  while (!(await Promise.race([reached.then(() => true), pause(700)]))) {
    await tapped.click({ timeout: 500 }).catch(() => undefined);
  }
};

describe(`people on bad networks, with FD_SEED=${SEED}`, { skip }, () => {
  const devices = new Devices();
  let city: City;
  let witness: Awaited<ReturnType<typeof openWitness>>;
  type Person = { page: Page; network: BadNetwork };
  const people: Person[] = [];
  let customer: Person;
  let kitchen: Person;
  let courier: Person;
  const numbers: string[] = [];

  const open = async (app: string, look: BrowserContextOptions): Promise<Person> => {
    const network = new BadNetwork(`${SEED} ${app}`, city.nodes);
    const prepare = async (device: BrowserContext) => {
      await Promise.all([witness.watch(device), hearBells(device)]);
      await device.addInitScript(breakableStorage);
    };
    const proxy = await network.start();
    const page = await devices.open(`${city.nodes[1]}/${app}/`, { ...look, proxy }, prepare);
    people.push({ page, network });
    return { page, network };
  };

  /** Logs in by code. The answer with the login is lost, and so are the app's own repeats. */
  const logIn = async ({ page, network }: Person, contact: string, label: string, text: string) => {
    const sheet = page.getByRole("dialog", { name: "Log in" });
    const code = sheet.getByLabel("Six-digit code");
    const last = sheet.getByLabel(label, { exact: true });
    await sheet.getByLabel("Mobile number or e-mail").fill(contact);
    await tapUntil(button(sheet, "Send code"), code);
    while ((await witness.codes(contact)).length === 0) await pause(200);
    await code.fill((await witness.codes(contact))[0] ?? "");
    const form = sheet.locator("form", { has: page.getByLabel("Six-digit code") });
    await tapUntil(button(form, "Log in"), last);
    await last.fill(text);
    const gap = network.gapAfter("POST /v1/login/otp/verify", SHORT_GAP_MS, /"(name|password)"/);
    const send = button(sheet, /^(Log in|Create account)$/);
    await tapUntil(send, gap);
    await shows(sheet, "No answer came");
    await (await gap).over;
    await tapUntil(send, sheet.waitFor({ state: "detached" }));
  };

  const cook = async (number: string) => {
    const tap = (name: string | RegExp, next: string) =>
      tapUntil(
        button(ticket(kitchen.page, number), name),
        column(kitchen.page, next).getByText(number),
      );
    await tap(/^10 min/, "Preparing");
    await tap("Ready", "Ready");
  };

  const comeForFood = async ({ page }: Person) => {
    await page.context().setGeolocation(KITCHEN);
    // An offer may expire unseen. The delivery then waits in a list.
    const taking = button(page, /^(Accept|Take it|I am at the restaurant)$/);
    await tapUntil(taking.first(), page.getByText("Is everything in the bag?"));
  };

  const bringFood = async ({ page }: Person) => {
    await tapUntil(button(page, "I have the food"), button(page, "I am at the door"));
    await page.context().setGeolocation(DOOR);
    await arrive(page);
  };

  const loseStorage = (isLost: boolean) =>
    courier.page.evaluate((is) => Reflect.set(window, "isStorageLost", is), isLost);

  before(async () => {
    city = toldCity();
    witness = await openWitness(city);
    customer = await open("app", PHONE);
    kitchen = await open("kitchen", TABLET);
    courier = await open("courier", { ...PHONE, geolocation: KITCHEN });
  });
  after(async () => {
    await devices.close();
    for (const { network } of people) network.close();
    const reports = people.flatMap(({ network }) => [network.counts, ...network.lockouts]);
    process.stdout.write(`${JSON.stringify(reports)}\n`);
    assert.deepEqual(devices.complaints, []);
  });

  const story = inTurn(devices);

  story("everybody logs in with one code, although the answer is lost", async () => {
    const staff = async (person: Person, { login, password }: City["kitchen"]) => {
      await press(person.page, "Log in");
      await logIn(person, login, "Password", password);
    };
    const guest = async () => {
      await findRamen(customer.page);
      await press(customer.page, "Continue");
      await logIn(customer, NEWCOMER, "Your name", "Zoe");
    };
    await Promise.all([guest(), staff(kitchen, city.kitchen), staff(courier, city.courier)]);
    await tapUntil(button(kitchen.page, "Start the shift"), column(kitchen.page, "New"));
    // A second tab shares the login and the queue.
    const tab = await courier.page.context().newPage();
    await tab.goto(courier.page.url());
    await courier.page.bringToFront();
    await shows(courier.page, "Waiting for offers");
  });

  story("order is placed and cooked, and the courier comes", async () => {
    await unfold(customer.page, "Delivery to");
    await customer.page.getByRole("radio", { name: "Leave it at the door" }).check();
    await tapUntil(button(customer.page, toPay), status(customer.page));
    numbers.push(await numberOn(customer.page));
    await cook(numbers[0] ?? "");
    await comeForFood(courier);
    await shows(status(customer.page), "is at the restaurant.");
    await chooseAgain(customer.page);
    await unfold(customer.page, "Delivery to");
    await customer.page.getByRole("radio", { name: "Hand it to me" }).check();
    await customer.page.getByRole("switch", { name: /^Hand it over with a PIN/ }).check();
  });

  story("courier delivers without network and storage, while the others have a gap", async () => {
    const [number = ""] = numbers;
    const { page } = courier;
    const ordering = customer.network.gapAfter("POST /v1/order", GAP_MS);
    await press(customer.page, toPay);
    await ordering;
    await loseStorage(true);
    const gaps = [kitchen, courier].map(({ network }) => network.gapAfter(REFRESH, GAP_MS));
    await gaps[1];
    await bringFood(courier);
    const buffer = await page.screenshot();
    await page.getByLabel("Take a photo").setInputFiles({ name: "a.png", mimeType: "", buffer });
    await press(page, "Delivered");
    // The answer to the arrival at the restaurant may be lost too.
    await page.getByText(/[45] updates are waiting to be sent/).waitFor();
    await shows(page, "This phone cannot save your updates");
    assert.ok(!(await witness.steps(number)).includes("delivery.picked_up"));
    for (const gap of [ordering, ...gaps]) await (await gap).over;
    await page.getByText("This phone cannot save").waitFor({ state: "hidden" });
    const order = await witness.order(number);
    assert.deepEqual([order?.state, order?.has_photo], ["completed", true]);
    await loseStorage(false);
    await page.reload();
    await shows(page, "Waiting for offers");
  });

  story("order whose answer was lost in the gap is delivered with a PIN", async () => {
    const number = await numberOn(customer.page);
    numbers.push(number);
    await cook(number);
    await comeForFood(courier);
    await bringFood(courier);
    await shows(status(customer.page), "is at your door.");
    const pin = await customer.page.locator(".pin-card .number").innerText();
    for (const digit of pin) await press(courier.page, digit);
    await press(courier.page, "Delivered");
    await shows(customer.page, "Enjoy your meal!");
  });

  story("nobody was logged out, each step happened once, and no screen ran ahead", async () => {
    assert.equal((await witness.orders()).length, 2);
    for (const number of numbers) {
      const steps = await witness.steps(number);
      for (const step of STEPS) {
        assert.equal(steps.filter((one) => one === step).length, 1, `${step} of ${number}`);
      }
    }
    for (const contact of [NEWCOMER, city.kitchen.login, city.courier.login]) {
      assert.equal((await witness.codes(contact)).length, 1, `codes to ${contact}`);
    }
    for (const { network, page } of people) {
      assert.deepEqual(network.lockouts, []);
      assert.ok(Object.values(network.counts).every((count) => count > 1));
      assert.equal(await page.locator(".refusal").count(), 0);
    }
    const { confirmed, untruths } = await witness.verdict();
    assert.deepEqual(untruths, []);
    for (const step of ["order.accepted", "delivery.at_door", "delivery.delivered"] as const) {
      assert.ok(confirmed.has(step), `no screen has claimed ${step}`);
    }
  });
});
