/** Actions of people in the apps, for tests with running nodes. */

import assert from "node:assert/strict";
import type { Locator, Page } from "playwright-core";
import { hearBells } from "../bells.ts";
import { type Devices, type Login, MARKUP, PHONE, TABLET } from "./devices.ts";

export const RESTAURANT = `Casa Marisol ${MARKUP}`;
export const DISH = `Tonkotsu ramen ${MARKUP}`;
export const OPTION = `One egg ${MARKUP}`;
const STREET = "Calle Mayor 58";
/**
 * Position of the customer's address. The next one is that of the restaurant, where the courier
 * waits.
 */
export const DOOR = { latitude: 43.5563, longitude: -5.91237 };
export const KITCHEN = { latitude: 43.55, longitude: -5.92 };

/** Text of the button for ordering, which contains the price. */
export const toPay = /^Order and pay · €/;

export const press = (page: Page, name: string | RegExp) =>
  page.getByRole("button", { name, exact: true }).click();

/** Waits until the page shows each of these texts. */
export const shows = async (page: Page | Locator, ...texts: string[]) => {
  for (const text of texts) await page.getByText(text).first().waitFor();
};

/**
 * Number of times that the login button is pressed. Checking passwords is slow, and nodes may be
 * busy.
 */
const ATTEMPTS = 5;

/** Fills in the open login dialog. */
export const logIn = async (page: Page, { login, password }: Login) => {
  const sheet = page.getByRole("dialog");
  const usePassword = sheet.getByRole("button", { name: "Use a password" });
  await usePassword.or(sheet.getByLabel("Password")).first().waitFor();
  if (await usePassword.isVisible()) await usePassword.click();
  await sheet.getByLabel("Mobile number or e-mail").fill(login);
  await sheet.getByLabel("Password").fill(password);
  let problem = "";
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    await sheet.getByRole("button", { name: "Log in", exact: true }).click();
    const answer = await page.waitForFunction(() => {
      const open = document.querySelector("dialog[open]");
      return open ? open.querySelector(".problem")?.textContent : "in";
    });
    problem = (await answer.jsonValue()) ?? "";
    if (problem === "in") return;
  }
  assert.fail(`${login} cannot log in: ${problem}`);
};

/** Fills in the open login dialog as a new user. `readCode` returns the code that was sent. */
export const signUp = async (
  page: Page,
  { login, name }: { login: string; name: string },
  readCode: () => string | Promise<string>,
) => {
  const sheet = page.getByRole("dialog", { name: "Log in" });
  await sheet.getByLabel("Mobile number or e-mail").fill(login);
  await press(page, "Send code");
  const code = sheet.getByLabel("Six-digit code");
  await code.waitFor();
  await code.fill(await readCode());
  await code.press("Enter");
  await sheet.getByLabel("Your name").fill(name);
  await press(page, "Create account");
  await sheet.waitFor({ state: "detached" });
};

/** Waits until the app is stored on the device, so that it opens without its node. */
export const isStored = (page: Page) =>
  page.waitForFunction(() => navigator.serviceWorker.controller !== null);

/** Opens the kitchen app on a tablet and starts a shift. */
export const openKitchen = async (
  devices: Devices,
  node: string,
  who: Login,
  { look = TABLET, prints = false } = {},
): Promise<Page> => {
  const page = await devices.open(`${node}/kitchen/`, look, hearBells);
  await press(page, "Log in");
  await logIn(page, who);
  if (prints) await page.getByRole("switch", { name: /Print tickets/ }).check();
  await press(page, "Start the shift");
  await column(page, "New").waitFor();
  return page;
};

/** Opens the courier app on the phone of a courier who is on shift and near the restaurant. */
export const openCourier = async (devices: Devices, node: string, who: Login): Promise<Page> => {
  const page = await devices.open(`${node}/courier/`, { ...PHONE, geolocation: KITCHEN });
  await press(page, "Log in");
  await logIn(page, who);
  await page.getByText("Waiting for offers").waitFor();
  // Firefox's imitation measures only when it is set, and the app takes no position from before a
  // slow login.
  await page.context().setGeolocation(KITCHEN);
  return page;
};

export const openDesk = async (
  devices: Devices,
  node: string,
  who: Login,
  look = TABLET,
): Promise<Page> => {
  const page = await devices.open(`${node}/desk/`, look);
  await logIn(page, who);
  await page.getByRole("heading", { name: "Needs attention" }).waitFor();
  return page;
};

/** Enters the customer's address, searches for ramen, and adds one to the basket. */
export const findRamen = async (page: Page) => {
  await page.getByLabel("Street and number").fill(STREET);
  await press(page, new RegExp(`^${STREET}`));
  await page.getByRole("searchbox", { name: "Dish or restaurant" }).fill("ramen under 25");
  await page.keyboard.press("Enter");
  await shows(page, "Results for: ramen, up to 25.00 EUR");
  await useFilters(page);
  await page.getByRole("link", { name: DISH }).click();
  await chooseEgg(page);
};

/** Chooses a filter that the restaurant does not match, and then only ones that it matches. */
const useFilters = async (page: Page) => {
  await page.getByRole("link", { name: DISH }).waitFor();
  await page.getByRole("radio", { name: "Japanese" }).check();
  await press(page, "Filters");
  const sheet = page.getByRole("dialog");
  await sheet.getByRole("switch", { name: "Free delivery" }).check();
  await shows(page, "No restaurants match your filters");
  await sheet.getByRole("switch", { name: "Free delivery" }).uncheck();
  await sheet.getByLabel("Highest price of a dish").fill("2,50");
  await shows(page, "No restaurants match your filters");
  await sheet.getByLabel("Highest price of a dish").fill("20");
  await sheet.getByRole("radio", { name: "Fastest" }).check();
  await press(page, "Show results");
};

const chooseEgg = async (page: Page) => {
  const sheet = page.getByRole("dialog");
  await sheet.getByLabel(OPTION).check();
  await sheet.getByRole("button", { name: "Add · €14.00" }).click();
  await page.getByRole("link", { name: /View basket/ }).click();
};

/** Goes from the page of an order to the list of all orders. */
export const backToOrders = (page: Page) =>
  page.getByRole("link", { name: "Back", exact: true }).click();

/** Leaves the page of an order and selects a dish again, up to the button for ordering. */
export const chooseAgain = async (page: Page) => {
  await backToOrders(page);
  await page.getByRole("link", { name: "Search", exact: true }).click();
  // The second heading is that of a city without a courier.
  const restaurants = page.getByRole("region", { name: /delivers? to you now|Open now/ });
  await restaurants.getByRole("link", { name: RESTAURANT }).click();
  await press(page, `Add ${DISH}`);
  await chooseEgg(page);
  await page.getByRole("button", { name: toPay }).waitFor();
};

/** Part of the customer's page that says what happens to the order. */
export const status = (page: Page) => page.getByRole("region", { name: "Order status" });

/** Short number of the order whose page is open. */
export const numberOn = async (page: Page): Promise<string> => {
  const said =
    (await status(page)
      .getByText(/^Order /)
      .textContent()) ?? "";
  const [, number] = /^Order ([0-9A-Z]+)/.exec(said) ?? [];
  assert.ok(number, `no number in "${said}"`);
  return number;
};

export const ticket = (page: Page, number: string) =>
  page.getByRole("article", { name: `Order ${number}` });
export const column = (page: Page, name: string) => page.getByRole("region", { name, exact: true });

/** Accepts an order in the kitchen app and marks it as ready. */
export const cook = async (page: Page, number: string) => {
  await ticket(page, number).getByRole("button", { name: "10 min" }).click();
  await column(page, "Preparing").getByText(number).waitFor();
  await ticket(page, number).getByRole("button", { name: "Ready", exact: true }).click();
  await column(page, "Ready").getByText(number).waitFor();
};

/** Accepts the offer in the courier app and picks up the food. */
export const fetchFood = async (page: Page, number: string) => {
  await page.context().setGeolocation(KITCHEN);
  await press(page, "Accept");
  await press(page, "I am at the restaurant");
  await page.getByText("Is everything in the bag?").waitFor();
  await page.getByText(number, { exact: true }).first().waitFor();
};

/** Reports the arrival. The app asks first if the phone has not told it the new position yet. */
export const arrive = async (page: Page) => {
  await press(page, "I am at the door");
  const yes = page.getByRole("button", { name: "Yes, I am there" });
  await yes.or(page.getByRole("button", { name: "Nobody answers the door" })).waitFor();
  if (await yes.isVisible()) await yes.click();
};

/** History of an order in the app for operators. */
export const steps = async (desk: Page, number: string): Promise<string[]> => {
  await desk.keyboard.press("Control+k");
  await desk.keyboard.type(number);
  await desk.keyboard.press("Enter");
  await desk.getByRole("heading", { name: `Order ${number}` }).waitFor();
  await desk.locator(".order .badge", { hasText: "Completed" }).waitFor();
  const told = await desk.locator(".timeline li > span").allInnerTexts();
  return told.map((step) => step.replace(/ \(reported at .*/, ""));
};

/** Waits until the customer's map shows the courier at the door or on the way. */
export const seesCourier = (page: Page, where: "at the door" | "on the way") =>
  page.waitForFunction(
    ([isThere, near_px]) => {
      const signs = [".map .sign.warm", ".map .sign.good"].map((sign) =>
        document.querySelector(sign)?.getBoundingClientRect(),
      );
      const [courier, door] = signs;
      if (!(courier && door)) return false;
      const far = Math.hypot(courier.left - door.left, courier.top - door.top);
      return far < near_px === isThere;
    },
    [where === "at the door", NEAR_PX] as const,
  );
const NEAR_PX = 20;
