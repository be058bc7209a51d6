/** Tests in a browser how people read sales, pay out, and enter bank accounts. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { type TestContext, test } from "node:test";
import type { Page } from "playwright-core";
import { shared } from "../../src/core/texts/shared-later/index.ts";
import { press, shows, toPay } from "../city/people.ts";
import { cityPart } from "../stand-in/city.ts";
import { customerPart } from "../stand-in/customer.ts";
import { couriers } from "../stand-in/desk/made.ts";
import { deskPart } from "../stand-in/desk.ts";
import { madeKitchen } from "../stand-in/kitchen.ts";
import { madePapers } from "../stand-in/money/made.ts";
import { moneyPart } from "../stand-in/money.ts";
import { peoplePart } from "../stand-in/people.ts";
import { type Part, refuse } from "../stand-in/server.ts";
import { unfoldCheckout } from "../unfold.ts";
import { logIn, openApps, skip } from "./opened.ts";
import { returns } from "./returns.ts";

const PHONE = { viewport: { width: 390, height: 844 }, reducedMotion: "reduce" } as const;
const IBAN = "es91 2100 0418 4502 0005 1332";

const given = <T>(answer: T | undefined): T => answer ?? assert.fail("the fake lacks a route");
const follow = (page: Page, name: string | RegExp) =>
  page.getByRole("link", { name }).first().click();
const confirm = (page: Page, name: string | RegExp) =>
  page.getByRole("dialog").getByRole("button", { name }).click();

/** Returns the name and the text of the file that an action saves. */
const saved = async (page: Page, action: Promise<unknown>) => {
  const [file] = await Promise.all([page.waitForEvent("download"), action]);
  return `${file.suggestedFilename()}: ${readFileSync(await file.path(), "utf8")}`;
};

const openDesk = async (t: TestContext, more: Part[] = []) => {
  const { open } = await openApps(t, [...more, deskPart()], PHONE);
  const page = await open("/desk/");
  await logIn(page, "operator@marisol.example");
  return page;
};

test("money: operator enters an account after a new login, and pays out", { skip }, async (t) => {
  const [money, people] = [moneyPart(), peoplePart()];
  let [logins, runs] = [0, 0];
  const strict: Part = {
    "POST /v1/login": (ask) => {
      logins++;
      return given(people["POST /v1/login"]?.(ask));
    },
    "PUT /v1/admin/payout-accounts/{owner}": (ask) => {
      if (logins < 2) throw refuse(403, "login_not_fresh");
      return given(money["PUT /v1/admin/payout-accounts/{owner}"]?.(ask));
    },
    "POST /v1/admin/payout-runs": (ask) => {
      if (runs++ === 0) throw refuse(412, "version_changed");
      return given(money["POST /v1/admin/payout-runs"]?.(ask));
    },
  };
  const page = await openDesk(t, [strict, money]);
  await follow(page, "Finances");
  await page.getByRole("combobox", { name: "Period" }).selectOption("Last week");
  await page.getByRole("img", { name: /^Chart: Sales/ }).waitFor();
  assert.match(await saved(page, press(page, "Download CSV: By day")), /\.csv: \ufeffname\nŁódź/);

  await follow(page, "Payouts");
  await press(page, "Enter the company's account");
  await page.getByLabel("Account holder").fill("Marisol Reparto S.L.");
  await page.getByLabel("IBAN").fill(IBAN);
  await press(page, "Save the account");
  const login = page.getByRole("dialog", { name: "Log in" });
  // Another contact would open a new account.
  await login.getByRole("button", { name: shared("with_code") }).click();
  await login.getByRole("textbox").fill("new@example.org");
  await login.getByRole("button", { name: shared("send_code") }).click();
  await shows(page, "Log in with the contact that your account has now");
  await login.getByRole("button", { name: "Close" }).click();
  await shows(page, "Nothing was changed.");
  await press(page, "Save the account");
  await login.getByLabel("Password").fill("correct horse");
  await login.getByRole("button", { name: "Log in", exact: true }).click();
  await shows(page, "ES…1332");

  await press(page, "Pay out €1,512.55");
  await confirm(page, "Pay out €1,512.55");
  await shows(page, "nothing was paid");
  await press(page, "I pay them myself");
  await press(page, "Pay out €1,642.05");
  await confirm(page, "Pay out €1,642.05");
  assert.match(await saved(page, press(page, "Download the SEPA file")), /\.xml: <Document\/>$/);
  await shows(page, "Last downloaded");
  await press(page, "Download the SEPA file");
  await shows(page, "everybody is paid twice");
  await saved(page, confirm(page, "Download it again"));
  await press(page, "Mark as paid");
  await shows(page, "Confirm that €1,130.05 has left");
  await confirm(page, "Mark as paid");
  await page.getByText("In progress").first().waitFor({ state: "detached" });
});

test("money: closed city books a lost run as paid, and offers no file", { skip }, async (t) => {
  const money = moneyPart(["company"]);
  const closed: Part = {
    "GET /v1/admin/payout-runs/{id}": (ask) => ({
      ...given(money["GET /v1/admin/payout-runs/{id}"]?.(ask)),
      is_released: false,
      is_city_closed: true,
    }),
  };
  const page = await openDesk(t, [closed, money]);
  await follow(page, "Finances");
  await follow(page, "Payouts");
  await press(page, "Pay out €1,512.55");
  await confirm(page, "Pay out €1,512.55");
  await shows(page, "send nothing and mark them as paid");
  assert.equal(await page.getByText("Download the SEPA file").count(), 0);
  await press(page, "Mark as paid");
  await confirm(page, "Mark as paid");
  await page.getByText("In progress").first().waitFor({ state: "detached" });
});

test("money: cash refund is a task until it is paid, and cash is handed in", {
  skip,
}, async (t) => {
  const page = await openDesk(t);
  await follow(page, "2 cash refunds to pay");
  await page
    .getByRole("button", { name: /^Mark as paid/ })
    .first()
    .click();
  await confirm(page, "Mark as paid");
  await page.getByRole("link", { name: "Cash 1" }).waitFor();
  await page
    .getByRole("button", { name: /^Record a hand-in/ })
    .first()
    .click();
  await page.getByLabel("Amount").fill("30");
  await confirm(page, "Record a hand-in");
  await page.getByLabel("Amount").fill("10");
  await confirm(page, "Record a hand-in");
  await shows(page, "The courier still holds €13.50.");
});

test("money: owner is warned of the wait, and comes back from the gateway", { skip }, async (t) => {
  const restaurants = [{ restaurant_id: "res_1", name: "Ramen", role: "owner" as const }];
  const owner: Part = { "GET /v1/me": ({ account }) => ({ account_id: account, restaurants }) };
  const { open } = await openApps(t, [owner, moneyPart(["res_1"]), madeKitchen().part], PHONE);
  const page = await open("/kitchen/payouts");
  await logIn(page, "kitchen@marisol.example");
  await press(page, "Change the account");
  await shows(page.getByRole("dialog"), "payouts wait for two days");
  await page.getByLabel("IBAN").fill(IBAN.slice(0, -1));
  await press(page, "Save the account");
  await shows(page, "has 24 characters. This one has 23.");
  await confirm(page, "Close");
  await press(page, "Get paid through Stripe");
  await shows(page, "Payouts go to the connected Stripe account.");
});

test("money: city without cards takes cash, with a name on the receipt", { skip }, async (t) => {
  const city = cityPart()["GET /v1/city"];
  const cashOnly: Part = {
    "GET /v1/city": (ask) => ({ ...given(city?.(ask)), payment: { gateway: "none" } }),
  };
  const { open } = await openApps(t, [cashOnly, customerPart({ step_ms: 3_600_000 })], PHONE);
  const page = await open("/app/r/res_1/pay");
  await returns(page);
  await page.getByRole("button", { name: toPay }).waitFor();
  await unfoldCheckout(page);
  await shows(page, "Only cash is accepted here.");
  assert.equal(await page.getByRole("group", { name: "Pay" }).getByRole("radio").count(), 1);
  await page.getByLabel("Billing address").fill("Calle Mayor 3");
  await shows(page, "Enter a name");
  await page.getByLabel("Person or company").fill("Nowak Design");
  const sent = page.waitForRequest(/\/v1\/order$/);
  await press(page, toPay);
  const { payment, invoice_to } = (await sent).postDataJSON();
  assert.deepEqual(payment, { method: "cash" });
  assert.deepEqual(invoice_to, { name: "Nowak Design", address: "Calle Mayor 3", vat_id: "" });
});

test("money: operator refuses the pay for one order that nobody paid", { skip }, async (t) => {
  const euros = (amount: number) => ({ amount, currency: "EUR" });
  let orders = [11_520, 3_600_000].map((amount, at) => ({
    order_id: `ord_${at}`,
    number: `K7M${at}`,
    amount: euros(amount),
    cause: "unpaid" as const,
  }));
  const waiting: Part = {
    "GET /v1/admin/payout-preview": ({ query: { through = "" } }) => {
      const sum = orders.reduce((all, order) => all + order.amount.amount, 0);
      const [earned, cash, amount] = [euros(sum), euros(0), euros(5000)];
      const held = { withheld: euros(sum - 5000), uncollected: { amount: earned, orders } };
      const line = { payee: "res_9", name: "Casa Oro", earned, cash, amount, ...held };
      return {
        through,
        upto: 1,
        total: amount,
        lines: [{ ...line, way: "sepa", flags: ["new_owner"] }],
        follows_restore: false,
      };
    },
    "POST /v1/admin/uncollected-pay": ({ body }) => {
      assert.deepEqual([body.amount, body.pay], [3_600_000, false]);
      orders = orders.filter(({ order_id }) => order_id !== body.order_id);
      return { booking_id: "bok_1", left: euros(11_520) };
    },
  };
  const page = await openDesk(t, [waiting, moneyPart()]);
  await follow(page, "Finances");
  await follow(page, "Payouts");
  await shows(page, "New owner");
  await press(page, "Do not pay");
  await page.getByRole("dialog").getByText("K7M1").click();
  await page.getByLabel("Reason").fill("invented");
  await confirm(page, "Do not pay");
  await shows(page, "€115.20, of which €65.20 is held back");
});

test("money: operator enters tax details, and is asked before a job is forgotten", {
  skip,
}, async (t) => {
  const sent: unknown[] = [];
  const seller: Part = {
    "GET /v1/sellers/{id}/tax-details": () => ({ is_employed: true }),
    "PUT /v1/sellers/{id}/tax-details": ({ body }) => {
      sent.push(body);
      return { is_employed: true, ...body };
    },
  };
  const page = await openDesk(t, [seller, moneyPart()]);
  await page.goto(new URL(`/desk/people/work/${couriers[3]?.courier_id}`, page.url()).href);
  await press(page, "Enter tax details");
  await page.getByLabel("Full or legal name").fill("Carl Berg");
  await page.getByLabel("Date of birth").fill("1980-02-29");
  await confirm(page, "Save");
  await shows(page, "Fill this in");
  await page.getByLabel("First name").fill("Carl");
  await page.getByLabel("Last name").fill("Berg");
  await confirm(page, "Save");
  await shows(page, "Change tax details");
  await page.getByRole("switch", { name: /^Employed/ }).click();
  await shows(page, "enter its last day instead");
  assert.equal(sent.length, 1);
  await confirm(page, "Was never employed");
  await page.getByRole("dialog").waitFor({ state: "hidden" });
  assert.deepEqual(sent[1], { is_employed: false });
});

test("money: tax details of a person are saved without names while an upgrade is open", {
  skip,
}, async (t) => {
  const seller: Part = {
    "GET /v1/sellers/{id}/tax-details": () => ({}),
    "PUT /v1/sellers/{id}/tax-details": ({ body }) => {
      if (body.details?.first_name) throw refuse(409, "feature_waits");
      return body;
    },
  };
  const page = await openDesk(t, [seller, moneyPart()]);
  await page.goto(new URL(`/desk/people/work/${couriers[3]?.courier_id}`, page.url()).href);
  await press(page, "Enter tax details");
  await page.getByLabel("Date of birth").fill("1980-02-29");
  for (const name of ["First name", "Last name"]) await page.getByLabel(name).fill("Carl");
  await confirm(page, "Save");
  await page.getByLabel("First name").waitFor({ state: "hidden" });
  await confirm(page, "Save");
  await shows(page, "Change tax details");
});

test("money: operator is told what an XML file lacks, and where to enter it", {
  skip,
}, async (t) => {
  const lack = (why: string, more = {}) => refuse(409, "details_missing", { why, ...more });
  const files: Part = {
    "GET /v1/admin/papers": () => ({
      data: madePapers().map((paper) => ({ ...paper, has_xml: true })),
      has_more: false,
    }),
    "GET /v1/papers/{id}/xml": () => {
      throw lack("restaurant_postcode");
    },
    "GET /v1/admin/seller-report/xml": ({ query }) => {
      if (!query.tax_number) throw lack("tax_number");
      if (!query.only_complete) throw lack("sellers", { sellers: ["Carl Berg"], count: 1 });
      return new Blob([query.tax_number], { type: "application/xml" });
    },
  };
  const page = await openDesk(t, [files, moneyPart()]);
  await page.goto(new URL("/desk/money/papers", page.url()).href);
  await page.getByRole("button", { name: "XML" }).first().click();
  await shows(page, "The restaurant's postcode is missing.");
  await page.goto(new URL("/desk/money/exports", page.url()).href);
  const xml = page.getByRole("button", { name: /^20\d\d XML$/ }).last();
  await xml.click();
  await shows(page, "Enter your company's tax number first.");
  await page.getByLabel("Your company's tax number").fill("231/100/00001");
  await xml.click();
  await shows(page, "tax details (1): Carl Berg.");
  const file = await saved(page, page.getByRole("button", { name: /without them/ }).click());
  assert.match(file, /^sellers-20\d\d.xml: 231\/100\/00001$/);
});
