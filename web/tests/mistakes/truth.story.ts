/** Each screen says what has happened. The city sends no SMS or mail, and all phones are German. */

import assert from "node:assert/strict";
import { after, before, describe } from "node:test";
import { setTimeout } from "node:timers/promises";
import { URI } from "otpauth";
import type { Page } from "playwright-core";
import type { Order, Outbox } from "../../src/core/schema.ts";
import { type Login, skip, told, toldCity } from "../city/devices.ts";
import { inTurn } from "../city/in-turn.ts";
import { DOOR, KITCHEN, shows } from "../city/people.ts";
import { button, choose, de, fill, follow, press, says, unfold } from "./german.ts";
import { closed, devices, logIn, look, open, sheet } from "./phones.ts";

const ADDRESS = "Street, number and floor";
let [customer, kitchen, courier, desk] = [] as unknown as [Page, Page, Page, Page];
let [node, shop, order] = ["", "", ""];

const tokens = new Map<string, string>();
const ask = async (who: Login, route: string, body?: object) => {
  const send = async (line: string, content?: object) => {
    const [method, path] = line.split(" ");
    const token = tokens.get(who.login);
    const headers = {
      "Content-Type": "application/json",
      ...(token && { Authorization: `Bearer ${token}` }),
    };
    const answer = await fetch(node + path, { method, headers, body: JSON.stringify(content) });
    assert.ok(answer.ok, await answer.clone().text());
    return answer.json();
  };
  if (!tokens.has(who.login))
    tokens.set(who.login, (await send("POST /v1/login", who)).access_token);
  return send(route, body);
};
const operator = (route: string, body?: object) => ask(toldCity().operator, route, body);
const stored = (): Promise<Order> => operator(`GET /v1/order/${order}`);
const newestCode = async (): Promise<string> => {
  const { messages }: Outbox = await operator("GET /v1/admin/notices/outbox");
  const codes = messages.flatMap(({ text }) => /\b\d{6}\b/.exec(text) ?? []);
  return codes[0] ?? setTimeout(200).then(newestCode);
};

/** Runs in the page, in place of a printer. */
const keepPapers = () => {
  const papers: string[] = [];
  const print = () => {
    dispatchEvent(new Event("beforeprint"));
    papers.push(document.querySelector(".printout")?.textContent ?? "");
    dispatchEvent(new Event("afterprint"));
  };
  Object.assign(window, { papers, print });
};
const paper = async (count: number): Promise<string> => {
  const printed = await kitchen.waitForFunction((least) => {
    const { papers } = window as unknown as { papers: string[] };
    return papers.length >= least ? papers : undefined;
  }, count);
  const all = (await printed.jsonValue()) ?? [];
  assert.equal(all.length, count, all.join("\n"));
  return all.at(-1) ?? "";
};

const addRamen = async () => {
  await customer.goto(`${node}/app/r/${told("FD_RESTAURANT")}`);
  await customer
    .getByRole("button", { name: de("Add …") })
    .and(customer.getByLabel(/ramen/))
    .first()
    .click();
  await sheet(customer).getByRole("button", { name: /12,50/ }).click();
};
const placed = async () => {
  await customer.waitForURL(/ord_/);
  order = /ord_\w+/.exec(customer.url())?.[0] ?? "";
};
const suggestion = (page: Page, name: string) =>
  sheet(page).getByRole("button", { name }).first().click();
const search = async (words: string) => {
  await fill(desk, "Search for an order or a person", words);
  await desk.keyboard.press("Enter");
};

describe("screens say what is true", { skip }, () => {
  before(async () => {
    const { nodes, ...who } = toldCity();
    [node, shop] = [nodes[0] ?? "", `/v1/restaurant/${told("FD_RESTAURANT")}`];
    await operator(`POST ${shop}/staff`, {
      account_id: (await ask(who.kitchen, "GET /v1/me")).account_id,
      role: "owner",
    });
    [customer, kitchen, courier, desk] = await Promise.all([
      open(`${node}/app/`),
      open(`${node}/kitchen/`),
      open(`${node}/courier/`),
      open(`${node}/desk/`),
    ]);
    for (const page of [kitchen, courier]) await press(page, "Log in");
    await logIn(kitchen, who.kitchen);
    await logIn(courier, who.courier);
    await logIn(desk, who.operator);
    await kitchen.evaluate(keepPapers);
    await kitchen.getByRole("switch", { name: de("Print tickets on this tablet") }).check();
    assert.doesNotMatch(
      await kitchen.locator("body").innerText(),
      de("If nobody responds to an order, we call the owners."),
    );
    await press(kitchen, "Start the shift");
    await fill(customer, "Street and number", "Calle Mayor 52, 2B");
    await customer
      .getByRole("button", { name: /^Calle Mayor/ })
      .first()
      .click();
    await addRamen();
    await follow(customer, "View basket");
    await press(customer, "Continue");
    await logIn(customer, who.customer);
    await fill(customer, "Phone number", "611 22 23 33");
    await choose(customer, "Cash");
    await press(customer, "Order and pay · …");
    await placed();
  });
  after(async () => {
    await devices.close();
    assert.deepEqual(devices.complaints, []);
  });
  const story = inTurn();

  story("new street is not saved with the old pin, and keeps its floor", async () => {
    const before = (await stored()).address;
    await press(customer, "Change order");
    await fill(sheet(customer), ADDRESS, "Calle Mayor 3, 4º izq");
    await press(sheet(customer), "Save");
    await says(
      customer,
      "The pin still marks the earlier address. Choose a suggestion, or move the pin.",
    );
    await press(customer, "The pin is right");
    await says(customer, "The pin is … from …. The courier rides to the pin.");
    await look(customer);
    assert.deepEqual((await stored()).address, before);
    await fill(sheet(customer), ADDRESS, "calle mayor 58, 4º izq");
    await suggestion(customer, "Calle Mayor 58");
    await sheet(customer)
      .getByRole("switch", { name: de("Use this address next time too"), checked: true })
      .waitFor();
    await press(sheet(customer), "Save");
    await closed(customer);
    const { address } = await stored();
    assert.equal(address?.lines, "Calle Mayor 58, 4º izq");
    assert.notDeepEqual(address?.point, before?.point);
  });

  story("added dish prints alone, and a second print is marked as a copy", async () => {
    await kitchen.getByRole("button", { name: /^10/ }).click();
    assert.match(await paper(1), /1×.*ramen/);
    await press(customer, "Add dishes");
    await sheet(customer).getByRole("button", { name: /gyoza/ }).click();
    await press(sheet(customer), "Add · …", "Show the new price", "Agree to pay …");
    await says(kitchen, "The customer would like to add:");
    await press(kitchen, "Add");
    const change = await paper(2);
    assert.match(change, de("Change to the earlier ticket"));
    assert.match(change, /\+1×.*gyoza/);
    assert.doesNotMatch(change, /ramen/);
    await kitchen
      .getByRole("article")
      .getByRole("button", { name: (await stored()).number })
      .click();
    await press(sheet(kitchen), "Print the ticket");
    assert.match(await paper(3), de("Copy: do not cook twice"));
    await kitchen.keyboard.press("Escape");
  });

  story(
    "gate code stays at the door, and a courier without an answer is told to call",
    async () => {
      await press(kitchen.getByRole("article"), "Ready");
      await press(courier, "Accept", "I am at the restaurant");
      await courier.locator(".ask-for .badge.good").waitFor();
      await press(courier, "I have the food");
      await press(customer, "Write to the courier");
      await fill(customer, "Your message", "Tor 4711");
      await press(customer, "Send");
      await shows(courier, "Tor 4711");
      await press(courier, "Chat", "I cannot find the entrance.");
      await says(courier, "No answer? They may not have seen it. Please call.");
      await sheet(courier).locator("a[href='tel:+34611222333']").waitFor();
      for (const page of [courier, customer]) await look(page);
      await press(sheet(courier), "Close");
      await courier.context().setGeolocation(DOOR);
      await press(courier, "I am at the door");
      const yes = button(courier, "Yes, I am there");
      await yes.or(button(courier, "I have the money")).waitFor();
      if (await yes.isVisible()) await yes.click();
      await button(courier, "I have the money").waitFor();
      await shows(courier, "Tor 4711", "4º izq");
      await look(courier);
    },
  );

  story("question to support outlasts the delivery, and gets its answer", async () => {
    await choose(customer, "Support");
    await fill(customer, "Your message", "Rechnung bitte");
    await press(customer, "Send");
    await shows(sheet(customer).getByRole("list"), "Rechnung bitte");
    await press(sheet(customer), "Close");
    await press(courier, "I have the money");
    await says(customer, "Order again");
    await desk.goto(`${node}/desk/`);
    await follow(desk, "Message to answer");
    await shows(desk, "Rechnung bitte");
    assert.equal(await desk.getByText("Tor 4711").count(), 0);
    await look(desk);
    await fill(desk, "Your message", "Ist unterwegs");
    await press(desk, "Send");
    await desk.locator(".trouble").waitFor({ state: "detached" });
    await shows(customer, "Ist unterwegs");
    await look(customer);
  });

  story("history says who has changed what, and has the voucher", async () => {
    await unfold(desk, "More actions");
    await press(desk, "Give a voucher");
    await sheet(desk).getByRole("button", { name: /5,00/ }).click();
    await shows(
      desk.locator(".timeline"),
      "Gutschein gegeben: 5,00",
      "Adresse",
      "vom Kunden",
      "weitere Gerichte",
      "vom Support",
    );
    await look(desk);
  });

  story("returning customer orders with two taps, and sees all within 1,200 px", async () => {
    await addRamen();
    await follow(customer, "View basket");
    await button(customer, "Order and pay · …").waitFor();
    await shows(customer.locator(".pay summary"), "Calle Mayor 58, 4º izq", "–", "Bar", "611");
    const end = await customer
      .locator(".fees")
      .evaluate((it) => it.getBoundingClientRect().bottom + scrollY);
    assert.ok(end <= 1_200, `the fees end at ${end} px`);
    await look(customer);
    await press(customer, "Order and pay · …");
    await placed();
    assert.equal((await stored()).payment_state, "cash_due");
    await operator(`POST /v1/admin/order/${order}/cancel`, {
      reason: "duplicate",
      fault: "platform",
    });
  });

  story("paused kitchen takes a caller without a number, whose link gives a receipt", async () => {
    await ask(toldCity().kitchen, `PUT ${shop}/availability`, { mode: "paused" });
    await press(kitchen, "Phone order");
    await choose(kitchen, "Pickup");
    await fill(sheet(kitchen), "Name", "Rosa");
    for (const _ of [1, 2])
      await sheet(kitchen)
        .getByRole("button", { name: /^Pork gyoza/ })
        .click();
    assert.doesNotMatch(await sheet(kitchen).innerText(), /SMS/);
    await look(kitchen);
    await sheet(kitchen).getByRole("button", { name: /ramen/ }).click();
    await press(kitchen, "Order for …");
    await says(kitchen, "A dish is not added yet. Add it, or go back.");
    await press(sheet(kitchen), "Back", "Order for …");
    const link = await kitchen.locator(".shop-link code").innerText();
    await press(kitchen, "Done");
    for (const status of ["ready", "handed_over"])
      await operator(`PATCH ${shop.slice(3)}/order/${/ord_\w+/.exec(link)}/status`, { status });
    const caller = await open(link);
    const [file] = await Promise.all([
      caller.waitForEvent("download"),
      press(caller, "Receipt as PDF"),
    ]);
    assert.equal(file.suggestedFilename(), "receipt.pdf");
    await look(caller);
    await ask(toldCity().kitchen, `PUT ${shop}/availability`, { mode: "open" });
  });

  story("caller's extension and floor are kept, and an unpaid link becomes cash", async () => {
    await press(kitchen, "Call a courier");
    await fill(sheet(kitchen), "Phone number", "985 123 456 DW 12");
    await fill(sheet(kitchen), "Name", "Rosa");
    await fill(sheet(kitchen), ADDRESS, "Calle Mayor 56, 3. OG");
    await suggestion(kitchen, "Calle Mayor 56");
    await press(kitchen, "Call for …");
    await closed(kitchen);
    const [request] = (await ask(toldCity().kitchen, `GET ${shop}/deliveries`)).data;
    assert.deepEqual(
      [request.address.lines, request.phone],
      ["Calle Mayor 56, 3. OG", "+34985123456,12"],
    );
    await operator(`POST /v1/admin/order/${request.order_id}/cancel`, {
      reason: "duplicate",
      fault: "platform",
    });

    const basket = [{ dish_id: (await stored()).receipt.lines[0]?.dish_id }];
    order = (
      await operator(`POST ${shop}/phone-orders`, {
        phone: "611000999",
        recipient: "Rosa",
        basket,
        pay_by_link: true,
      })
    ).order_id;
    await desk.goto(`${node}/desk/orders/${order}`);
    await unfold(desk, "More actions");
    await press(desk, "Pay in cash instead");
    await desk
      .locator(".order > header .badge", { hasText: de("Waiting for the kitchen") })
      .waitFor();
    await operator(`POST /v1/admin/order/${order}/cancel`, {
      reason: "duplicate",
      fault: "restaurant",
    });
  });

  story("quality says that cancelled orders count in each part", async () => {
    await kitchen.goto(`${node}/kitchen/quality`);
    await says(
      kitchen,
      "Orders with this problem: …. Declined or cancelled ones count here too: …. Together they are … of all.",
    );
  });

  story("courier learns of the city's pause and of a quarantine, and is not counted", async () => {
    await courier.context().setGeolocation(KITCHEN);
    const until = new Date(Date.now() + 3_600_000).toISOString();
    const pause = await operator("POST /v1/admin/disruptions", { pauses: true, until });
    await says(courier, "The city has paused deliveries");
    await operator(`DELETE /v1/admin/disruptions/${pause.disruption_id}`);
    await courier.goto("about:blank");
    for (let step = 0; (await operator("GET /v1/admin/decisions")).data.length === 0; step++) {
      assert.ok(step < 2_000, "no quarantine is proposed");
      const point = { lat: 43.45 + (step % 2) * 0.15, lng: KITCHEN.longitude };
      await ask(toldCity().courier, "POST /v1/delivery/me/positions", {
        positions: [{ point }],
      }).catch(() => undefined);
    }
    await desk.goto(`${node}/desk/`);
    await shows(desk, "Eine Entscheidung wartet auf Sie");
    assert.doesNotMatch(await desk.locator("main").innerText(), de("No open problems"));
    await desk.getByRole("link", { name: /Eine Entscheidung/ }).click();
    await says(desk, "The phone’s positions were not plausible, with a score of ….");
    await press(desk, "Confirm");
    await fill(sheet(desk), "Explanation for the person", "Sprünge");
    await press(sheet(desk), "Confirm");
    await closed(desk);
    await follow(desk, "Overview");
    await shows(desk, "0 frei");
    await courier.goto(`${node}/courier/`);
    await says(courier, "No offers: your positions seem wrong");
    assert.doesNotMatch(
      await courier.locator("main").innerText(),
      de("You get offers on this phone"),
    );
    await look(courier);
  });

  story(
    "search finds a setting, and a ban is red in the kitchen and named in the desk",
    async () => {
      await search("Provision");
      await follow(desk, "Commission, pay and times");
      await says(desk, "Commission on dishes");
      await kitchen.goto(`${node}/kitchen/`);
      await desk.goto(`${node}/desk/people/work/${told("FD_RESTAURANT")}`);
      await unfold(desk, "More actions");
      await press(desk, "Ban");
      await fill(sheet(desk), "Reason", "Kontrolle");
      await fill(sheet(desk), "Explanation for the person", "Lizenz");
      await press(sheet(desk), "Ban");
      await says(desk, "banned or hidden");
      await kitchen
        .locator(".bar.bad", {
          hasText: de("The platform has blocked this restaurant. It gets no new orders."),
        })
        .waitFor();
      for (const page of [desk, kitchen]) await look(page);
    },
  );

  story("form for the bank account asks for the second factor first", async () => {
    await operator("DELETE /v1/admin/bans", { restaurant_id: told("FD_RESTAURANT"), reason: "Ok" });
    const { setup, uri } = await operator("POST /v1/me/second-factor/setup", {
      kind: "authenticator",
    });
    await desk.goto("about:blank");
    await operator("POST /v1/me/second-factor", { setup, answer: URI.parse(uri).generate() });
    await operator("PUT /v1/admin/second-factor", { operators: false, owners: true });
    await kitchen.goto(`${node}/kitchen/payouts`);
    await press(kitchen, "Enter a bank account");
    await button(kitchen, "Add an authenticator app").waitFor();
    assert.equal(await kitchen.getByLabel("IBAN").count(), 0);
    await look(kitchen);
    await press(kitchen, "Confirm contact", "Send code");
    await fill(kitchen, "Six-digit code sent to …", await newestCode());
    await press(kitchen, "Save");
    await button(kitchen, "Confirm contact").waitFor({ state: "detached" });
    await press(kitchen, "Add an authenticator app");
    const app = URI.parse(
      (await kitchen.locator("a[href^='otpauth:']").getAttribute("href")) ?? "",
    );
    await fill(kitchen, "Code that the app shows", app.generate());
    await press(kitchen, "Save", "I have saved them");
    await fill(kitchen, "Account holder", "Casa Marisol SL");
    await kitchen.getByLabel("IBAN").fill("ES9121000418450200051332");
    await press(kitchen, "Save the account");
    await shows(kitchen, "1332");
  });
});
