/**
 * An owner states allergens, ages and tax classes, and a customer who avoids peanuts orders. This
 * replaces the menu, so it runs after `city.story.ts`, at a node that is still alive.
 */

import assert from "node:assert/strict";
import { after, afterEach, before, describe } from "node:test";
import type { Locator, Page } from "playwright-core";
import type { Me, Menu } from "../../src/core/schema.ts";
import { Devices, type Login, PHONE, skip, toldCity } from "./devices.ts";
import { inTurn } from "./in-turn.ts";
import { type Api, apiAt, MENU } from "./menu.ts";
import { logIn, numberOn, openKitchen, press, shows, ticket, toPay } from "./people.ts";

const NOT_STATED = "Allergens not stated.";
const NAMED = "The menu text suggests peanuts.";
const UNSAFE = "Not safe if you avoid peanuts.";
const UNKNOWN = "May contain what you avoid.";

const sheet = (page: Page) => page.getByRole("dialog");
const starts = (text: string) => new RegExp(`^${text}`);
const box = (at: Locator, name: string) => at.getByRole("checkbox", { name: starts(name) });
const follow = (page: Page, name: string | RegExp) =>
  page.getByRole("link", { name }).first().click();

describe("allergens, ages, extras and tax classes in a running city", { skip }, () => {
  const devices = new Devices();
  const story = inTurn(devices);
  let operator: Api;
  let staff: Api;
  let menuPath: string;
  let guest: Login;
  let owner: Page;
  let customer: Page;
  let number: string;

  const setTaxes = (classes: object) =>
    operator.replace("/v1/admin/taxes", { included: true, classes });
  /** Checks one field of dishes and options at the node, by their titles. */
  const saved = async (field: string, expected: Record<string, unknown>) => {
    const menu = await staff.send<Menu>("GET", menuPath);
    const parts = [...menu.dishes, ...menu.option_groups.flatMap(({ options }) => options)];
    for (const [name, value] of Object.entries(expected)) {
      const part = parts.find(({ title }) => title.en === name);
      assert.ok(part, name);
      assert.deepEqual(Reflect.get(part, field), value, `${field} of ${name}`);
    }
  };
  const edit = async (name: string, change: (form: Locator) => Promise<unknown>) => {
    await press(owner, starts(name));
    await change(sheet(owner));
    await press(owner, "Save");
    await sheet(owner).waitFor({ state: "hidden" });
  };
  /** Waits for the node's quote, and checks its price of the dishes. */
  const isQuoted = async (price: string) => {
    await customer.getByRole("button", { name: toPay, disabled: false }).waitFor();
    await shows(customer.locator(".receipt > div", { hasText: "Dishes" }), price);
  };

  before(async () => {
    const city = toldCity();
    const node = city.nodes[1] ?? "";
    operator = await apiAt(node, city.operator);
    staff = await apiAt(node, city.kitchen);
    guest = city.customer;
    const { restaurants } = await staff.send<Me>("GET", "/v1/me");
    menuPath = `/v1/restaurant/${restaurants[0]?.restaurant_id}/menu`;
    await staff.replace(menuPath, MENU);
    await setTaxes({ standard: 210_000, food: 55_000, basic: 0 });
    [owner, customer] = await Promise.all([
      openKitchen(devices, node, city.kitchen),
      devices.open(`${node}/app/`, PHONE),
    ]);
  });
  afterEach(() => devices.draw());
  after(async () => {
    await devices.close();
    assert.deepEqual(devices.complaints, []);
  });

  story("owner works through the dishes and options that lack a statement", async () => {
    await follow(owner, "Manage");
    await follow(owner, /^Menu/);
    await shows(owner, "whose allergens are not stated: 8.", "that you have not selected: 2.");
    await press(owner, "State allergens");
    const step = (name: string) => owner.getByRole("dialog", { name });
    await step("Stew").getByRole("button", { name: "Later" }).click();
    await box(step("Rice"), "milk").check();
    await box(step("Rice"), "No allergens").check();
    await press(owner, "Save");
    await box(step("Skewers"), "peanuts").check();
    await press(owner, "Save");
    await box(step("Sauces").getByRole("group", { name: "House dip" }), "peanuts").check();
    await press(owner, "Save");
    await step("Drink").getByRole("button", { name: "Later" }).click();
    await press(owner, "No allergens in: Small, Large");
    await press(owner, "Save");
    await shows(owner, "whose allergens are not stated: 3.");
    await press(owner, "Check them");
    await shows(step("Special"), "The text suggests peanuts");
    await press(owner, "Close");
    await saved("no_allergens", {
      Stew: undefined,
      Rice: true,
      Large: true,
      "Secret dip": undefined,
    });
    await saved("allergens", {
      Rice: undefined,
      "House dip": ["peanuts"],
      "Side dish": ["peanuts"],
    });
  });

  story("owner sets ages and tax classes, and an option follows its dish", async () => {
    const tax = (label: string) => (form: Locator) =>
      form.getByLabel("Tax class").selectOption({ label });
    await edit("Rice", tax("basic · 0%"));
    await edit("Stew", tax("basic · 0%"));
    await edit("Bowl", tax("food · 5.5%"));
    await edit("Cider", tax("Standard · 21%"));
    await saved("tax_class", { Rice: "basic", Stew: "basic", Bowl: "food", Cider: "standard" });
    await setTaxes({ standard: 210_000, food: 55_000 });
    await edit("Booster", (form) => form.getByLabel("Minimum age").selectOption("16"));
    await saved("tax_class", { Rice: undefined, Bowl: "food" });

    await follow(owner, "Option groups");
    await edit("Drink", async (form) => {
      await form.getByText(NOT_STATED).click();
      await form.getByLabel("Same as the dish").selectOption({ label: "Wine" });
      await box(form, "eggs").check();
    });
    await follow(owner, /^Menu/);
    await edit("Wine", async (form) => {
      assert.ok(await form.getByRole("button", { name: "Remove from the menu" }).isDisabled());
      await form.getByRole("switch", { name: "Contains alcohol" }).check();
      await box(form, "fish").check();
      await box(form, "milk").uncheck();
    });
    await saved("allergens", { Glass: ["eggs", "fish", "sulphites"] });
    await saved("min_age", { Wine: 18, Glass: 18, Cider: 19, Vodka: 18, Booster: 16 });
    await saved("no_allergens", { Rice: true, Stew: undefined, Lime: true });
    await saved("max_quantity", { Lime: 3 });
  });

  story("allergens of a search apply to the menu, where no dish is added unwarned", async () => {
    await press(customer, /^Choose an address/);
    await customer.getByRole("radio", { name: "Pickup" }).check();
    await press(customer, "Show restaurants");
    await press(customer, "Filters");
    await box(sheet(customer), "peanuts").check();
    await sheet(customer).getByRole("button", { name: "Reset" }).click();
    await press(customer, "Show results");
    const search = async (words: string) => {
      await customer.getByRole("searchbox", { name: "Dish or restaurant" }).fill(words);
      await customer.keyboard.press("Enter");
    };
    await search("skewers");
    await shows(customer, "leave out dishes whose allergens are not stated");
    await search("cider");
    await follow(customer, /^Cider/);
    await shows(sheet(customer), "Ages 19 and over");
    await press(customer, "Close");

    await shows(
      customer,
      "3 dishes do not match",
      "includes dishes whose allergens are not stated",
    );
    const row = (name: string) => customer.getByRole("button", { name: starts(name) });
    await shows(row("Rice"), "No allergens, says the restaurant.");
    await shows(row("Bowl"), "Check the allergens of the options.");
    await press(customer, "Show all");
    for (const [dish, note, warning] of [
      ["Stew", NOT_STATED, UNKNOWN],
      ["Skewers", "Contains peanuts.", UNSAFE],
      ["Special", NAMED, UNSAFE],
    ] as const) {
      await shows(row(dish), note);
      await press(customer, `Add ${dish}`);
      await shows(sheet(customer), note, warning, "Add anyway");
      await press(customer, "Close");
    }
  });

  story("options warn, and refused extras are neither charged nor cooked", async () => {
    await press(customer, "Add Bowl");
    const form = sheet(customer);
    await shows(form, UNSAFE, "Add anyway · €11.70");
    await box(form, "House dip").uncheck();
    await form.getByRole("radio", { name: "None of these" }).check();
    await press(customer, "Remove one: Lime");
    for (const [option, warning] of [
      [`Secret dip ${NOT_STATED}`, UNKNOWN],
      [`Peanut dust ${NAMED}`, UNSAFE],
      ["Side dish Contains peanuts", UNSAFE],
    ] as const) {
      await shows(form, "Add · €10.00");
      await box(form, option).check();
      await shows(form, warning, "Add anyway");
      await box(form, option).uncheck();
    }
    await box(form, "Glass.*Ages 18 and over").check();
    await press(customer, "Add · €13.00");
    await press(customer, "Add Rice");
    await press(customer, "Add Stew");
    await press(customer, /^Add anyway/);
    await follow(customer, /View basket/);
    await customer.reload();
    await press(customer, "Continue");
    await logIn(customer, guest);
    await isQuoted("€25.00");
    await shows(customer, NOT_STATED, UNKNOWN, "Ages 18 and over");
    await press(customer, toPay);
    number = await numberOn(customer);
    await follow(owner, /^Orders/);
    await shows(ticket(owner, number), "Allergy: peanuts", "Glass", "Check ID: 18 or older");
    assert.doesNotMatch(await ticket(owner, number).innerText(), /Cheese|dip|Lime/);
  });

  story("substitute shows its allergens, and can come without its extra", async () => {
    await ticket(owner, number).getByRole("button", { name: "10 min" }).click();
    const proposal = customer.getByRole("region", { name: "The restaurant suggests a change" });
    for (const [missing, dish, forOwner, ...forCustomer] of [
      ["Stew", "Plate", "No allergens.", "No allergens, says the restaurant.", "€7.00"],
      ["Bowl", "Stew", NOT_STATED, NOT_STATED, UNKNOWN],
      ["Plate", "Vodka", "No allergens.", "Ages 18 and over"],
    ] as const) {
      await ticket(owner, number).getByRole("button", { name: "Ready", exact: true }).waitFor();
      await ticket(owner, number).getByRole("button", { name: "Details" }).click();
      await press(owner, "Something is missing");
      await press(owner, `1× ${missing}`);
      await shows(sheet(owner), "Allergy: peanuts", dish);
      assert.doesNotMatch(await sheet(owner).innerText(), /Special|Skewers/);
      await press(owner, starts(dish));
      if (dish === "Plate") await box(sheet(owner), "Cheese").uncheck();
      await shows(sheet(owner).getByRole("status"), forOwner);
      await press(owner, "Ask the customer");
      await shows(proposal, `1 × ${dish}`, ...forCustomer);
      await press(customer, "Accept");
      await shows(ticket(owner, number), dish);
    }
  });

  story("pickup of alcohol needs a look at the ID", async () => {
    for (const name of ["Ready", "Hand over"]) {
      await ticket(owner, number).getByRole("button", { name, exact: true }).click();
    }
    const checked = owner.getByRole("switch", { name: "ID checked: 18 or older" });
    await checked.waitFor();
    assert.equal(await owner.getByRole("button", { name: "1", exact: true }).count(), 0);
    await checked.check();
    for (const digit of await customer.locator(".pin-card .number").innerText())
      await press(owner, digit);
    await ticket(owner, number).waitFor({ state: "hidden" });
  });

  story("reorder keeps refusals and says which allergens have changed", async () => {
    const dishes = {
      Rice: { no_allergens: false, option_groups: ["Topping"] },
      Wine: { allergens: ["peanuts", "sulphites"] },
      Stew: { description: { en: "With sesame" } },
    };
    await staff.send("PATCH", menuPath, { dishes });
    await press(customer, /again$/);
    await shows(
      customer,
      "The allergens of Rice are not stated now.",
      "Bowl may now also contain peanuts.",
      "Stew may now also contain sesame.",
      UNSAFE,
    );
    await isQuoted("€25.00");
  });
});
