/**
 * An order from search to receipt in an uploaded language from right to left, at a running node and
 * in the engine that `FD_ENGINE` names. No screen may show a Latin word that people did not enter.
 */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, describe } from "node:test";
import type { Locator, Page } from "playwright-core";
import { Devices, type Login, TABLET, told, toldCity } from "../city/devices.ts";
import { inTurn } from "../city/in-turn.ts";
import { DOOR, KITCHEN, openDesk } from "../city/people.ts";
import { ENGINES } from "../engines/engines.ts";
import { bundled } from "../engines/locator.ts";
import { pseudo, TAG, translated } from "./pseudo.ts";

const engine = ENGINES.find((name) => name === told("FD_ENGINE"));
assert.ok(engine, `FD_ENGINE must be one of ${ENGINES}`);
const STREET = "Calle Mayor 58";
/** Names of the city's places, dishes, people, test cards and currency. */
const NAMES =
  `Marisol is an invented city, Casa Marisol, Marisol, Calle Mayor, Calle del Puerto, Ana,
  Visa, EUR, Mains, Tonkotsu ramen, Pork gyoza, One egg, Extra egg, ramen`.split(/,\s+/);
const ENTERED = new RegExp(NAMES.join("|"), "g");
/** With touch, a map hides its buttons in a way that would count as cut off. */
const PHONE = { viewport: { width: 390, height: 844 }, permissions: ["geolocation"] };

/** Runs in the page. Returns all that people see or hear on it. */
const readPage = async () => {
  // The title follows its page after a frame.
  await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
  const texts = [document.title];
  for (const element of document.querySelectorAll("body *")) {
    if (!(element.closest("select") ?? element).checkVisibility()) continue;
    const own = [...element.childNodes].filter((node) => node instanceof Text);
    const names = ["aria-label", "aria-valuetext", "placeholder", "title", "alt"];
    texts.push(
      ...own.map(({ data }) => data),
      ...names.map((it) => element.getAttribute(it) ?? ""),
    );
  }
  const { lang, dir } = document.documentElement;
  return { texts, spoken: `${lang} ${dir}` };
};

const button = (within: Page | Locator, english: string) =>
  within.getByRole("button", { name: pseudo(english), exact: true });
const press = (within: Page | Locator, english: string) => button(within, english).click();
const beginning = (english: string) => ({ name: new RegExp(`^${pseudo(english)}`) });

describe(`a language from right to left in ${engine}`, () => {
  const devices = new Devices({ engine });
  const city = toldCity();
  const [node = ""] = city.nodes;
  const layout = bundled(import.meta.resolve("../../gallery/layout.ts"));
  const seen = new Set<string>();
  const faults = new Set<string>();
  let customer: Page;
  let courier: Page;
  let kitchen: Page;
  let number = "";
  let pictures = 0;

  after(async () => {
    await devices.close();
    const isLatin = (text: string) =>
      /\p{Script=Latin}/u.test(text.replaceAll(number, "").replace(ENTERED, ""));
    assert.deepEqual([...[...seen].filter(isLatin), ...faults, ...devices.complaints], []);
  });

  /** Waits for a text, given in English, and then notes the faults of the screen. */
  const look = async (page: Page, english: string) => {
    // biome-ignore lint/performance/useDomNodeTextContent: hidden texts do not count
    await page.waitForFunction((text) => document.body.innerText.includes(text), pseudo(english));
    const { texts, spoken } = await page.evaluate(readPage);
    assert.equal(spoken, `${TAG} rtl`);
    for (const text of texts) seen.add(text);
    const check = `(() => { ${await layout}; return bundle.overflows({ name: "own size" }) })()`;
    for (const fault of await page.evaluate<string[]>(check)) faults.add(`${english}: ${fault}`);
    const folder = process.env.FD_PICTURES;
    if (folder) await page.screenshot({ path: `${folder}/${++pictures}.png`, caret: "initial" });
  };

  const logIn = async (page: Page, { login, password }: Login) => {
    const sheet = page.getByRole("dialog");
    await sheet.waitFor();
    await look(page, "Use a password");
    await press(sheet, "Use a password");
    await sheet.getByLabel(pseudo("Mobile number or e-mail")).fill(login);
    await sheet.getByLabel(pseudo("Password")).fill(password);
    await look(page, "Password");
    await press(sheet, "Log in");
    await sheet.waitFor({ state: "detached" });
  };

  const uploadAtDesk = async () => {
    const desk = await openDesk(devices, node, city.operator);
    await desk.goto(`${node}/desk/city/languages`);
    const saved = desk.waitForEvent("download");
    await desk.getByRole("button", { name: "Download the template" }).click();
    const buffer = Buffer.from(translated(readFileSync(await (await saved).path(), "utf8")));
    await desk.getByRole("button", { name: "Add a language" }).click();
    await desk.getByLabel("Language code").fill(TAG);
    await desk
      .getByLabel("Choose a PO file")
      .setInputFiles({ name: "ar.po", mimeType: "", buffer });
    await desk.getByRole("button", { name: "Upload", exact: true }).click();
    const card = desk.getByRole("region", { name: "Arabic" });
    await card.or(desk.getByRole("dialog").getByRole("alert")).waitFor();
    assert.deepEqual(await desk.getByRole("dialog").allInnerTexts(), []);
    for (const part of await card.getByRole("definition").allInnerTexts()) {
      assert.match(part, /^([\d,]+) of \1$/);
    }
  };

  /** The driver of WebKit cannot choose files. */
  const uploadByApi = async () => {
    const ask = async (method: string, path: string, headers: object, body?: string) => {
      const answer = await fetch(`${node}/v1/${path}`, { method, headers: { ...headers }, body });
      const text = await answer.text();
      assert.ok(answer.ok, text);
      return text;
    };
    const json = { "Content-Type": "application/json" };
    const login = JSON.parse(await ask("POST", "login", json, JSON.stringify(city.operator)));
    const Authorization = `Bearer ${login.access_token}`;
    const template = await ask("GET", "admin/languages/template", { Authorization });
    const headers = { Authorization, "Content-Type": "text/x-gettext-translation" };
    await ask("PUT", `admin/languages/${TAG}`, headers, translated(template));
  };

  const story = inTurn(devices);

  story("operator uploads the language", engine === "webkit" ? uploadByApi : uploadAtDesk);

  story("kitchen and courier get the language of their devices", async () => {
    kitchen = await devices.open(`${node}/kitchen/`, { ...TABLET, locale: TAG });
    await look(kitchen, "Log in");
    await press(kitchen, "Log in");
    await logIn(kitchen, city.kitchen);
    await look(kitchen, "Start the shift");
    await press(kitchen, "Start the shift");
    const phone = { ...PHONE, locale: "ar-MA", geolocation: KITCHEN };
    courier = await devices.open(`${node}/courier/`, phone);
    await look(courier, "Become a courier");
    await press(courier, "Log in");
    await logIn(courier, city.courier);
    await look(courier, "Waiting for offers");
  });

  story("customer searches and orders", async () => {
    customer = await devices.open(`${node}/app/`, { ...PHONE, locale: TAG });
    await look(customer, "Food delivery in");
    await customer.getByLabel(pseudo("Street and number")).fill(STREET);
    await customer.getByRole("button", { name: new RegExp(`^${STREET}`) }).click();
    await look(customer, "delivers to you now");
    await customer.getByRole("searchbox", { name: pseudo("Dish or restaurant") }).fill("ramen");
    await customer.keyboard.press("Enter");
    const dish = customer.getByRole("link", { name: "Tonkotsu ramen" });
    await dish.waitFor();
    await look(customer, "Dishes");
    await press(customer, "Filters");
    await button(customer, "Show results").waitFor();
    await look(customer, "Show results");
    await press(customer, "Show results");
    await dish.click();
    await customer.getByRole("dialog").getByLabel("One egg").check();
    await look(customer, "Add");
    await customer.getByRole("dialog").getByRole("button", beginning("Add ·")).click();
    await customer.getByRole("dialog").waitFor({ state: "detached" });
    await look(customer, "View basket");
    await customer.getByRole("link", { name: pseudo("View basket") }).click();
    await look(customer, "Continue");
    await press(customer, "Continue");
    await logIn(customer, city.customer);
    await look(customer, "Order and pay ·");
    await customer.getByRole("button", beginning("Order and pay ·")).click();
    const status = customer.getByRole("region", { name: pseudo("Order status") });
    const named = await status.getByText(beginning("Order ").name).textContent();
    number = /[0-9A-Z]+/.exec(named ?? "")?.[0] ?? "";
    await look(customer, "Cancel the order");
    await press(customer, "Receipt");
    await customer.getByRole("dialog").getByText("Calle del Puerto").first().waitFor();
    await look(customer, "Print or save");
    await press(customer.getByRole("dialog"), "Close");
  });

  story("kitchen cooks, and the courier delivers", async () => {
    const ticket = kitchen.getByRole("article");
    await ticket.waitFor();
    await look(kitchen, "New");
    await ticket.getByRole("button", { name: /^10/ }).click();
    await button(ticket, "Ready").waitFor();
    await ticket.getByRole("button", { name: pseudo("Details") }).click();
    await button(kitchen, "Print the ticket").waitFor();
    await look(kitchen, "Print the ticket");
    await press(kitchen.getByRole("dialog"), "Close");
    await press(ticket, "Ready");
    await look(customer, "Your food is ready.");
    await courier.context().setGeolocation(KITCHEN);
    for (const step of ["Accept", "I am at the restaurant", "I have the food"]) {
      await button(courier, step).waitFor();
      await look(courier, step);
      await press(courier, step);
    }
    await look(customer, "is on the way.");
    await look(kitchen, "Ready");
    await look(courier, "I am at the door");
    await courier.context().setGeolocation(DOOR);
    await press(courier, "I am at the door");
    const yes = button(courier, "Yes, I am there");
    await yes.or(button(courier, "Nobody answers the door")).waitFor();
    if (await yes.isVisible()) await yes.click();
    await button(courier, "Delivered").waitFor();
    await look(courier, "Delivered");
    await press(courier, "Delivered");
    await look(customer, "Enjoy your meal!");
    await look(courier, "Waiting for offers");
  });

  story("customer reads the receipt", async () => {
    await customer.reload();
    await look(customer, "Receipt as PDF");
    await press(customer, "Receipt with taxes");
    await look(customer, "Print or save");
  });
});
