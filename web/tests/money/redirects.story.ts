/**
 * Tests of the way to a bank and back. `node/tests/it/money/redirects.rs` starts the city and the
 * sandbox, and compares their books afterwards.
 */

import assert from "node:assert/strict";
import { after, afterEach, describe, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import type { Page } from "playwright-core";
import type { Order, Vouchers } from "../../src/core/schema.ts";
import { PATIENCE_MS } from "../browser.ts";
import { Devices, type Login, PHONE, skip } from "../city/devices.ts";
import { logIn, openDesk, press, shows, toPay } from "../city/people.ts";
import { unfold } from "../unfold.ts";

type City = Record<"node" | "bank" | "first" | "restaurant" | "token" | "later", string> &
  Record<"customer" | "operator", Login>;
type Charge = { reference: string; amount: number; refunds: { amount: number }[] };
const told: City = JSON.parse(process.env.FD_CITY ?? "{}");
const SENT = "Waiting for the restaurant to accept your order.";
const RETURNED = "back through iDEAL";

const ask = async <T>(path: string, method = "GET", body?: object): Promise<T> => {
  const headers = {
    Authorization: `Bearer ${told.token}`,
    "Content-Type": "application/json",
    "Idempotency-Key": crypto.randomUUID(),
  };
  const answer = await fetch(told.node + path, { method, headers, body: JSON.stringify(body) });
  assert.ok(answer.ok, await answer.clone().text());
  return answer.json();
};

/** Waits until the order has this state, and its payments these. Refunds are the bank's. */
const becomes = async (id: string, wanted: string) => {
  let seen = "";
  for (let tries = 0; tries < PATIENCE_MS / 200; tries++) {
    const { state, payments = [] } = await ask<Order>(`/v1/order/${id}`);
    const { data }: { data: Charge[] } = await (await fetch(`${told.bank}/journal`)).json();
    const refunded = data
      .filter((it) => it.refunds.length === 1 && it.refunds[0]?.amount === it.amount)
      .map((it) => it.reference);
    const states = payments.map((it) => (refunded.includes(it.payment_id) ? "refunded" : it.state));
    seen = `${state}: ${states.join(", ")}`;
    if (seen === wanted) return;
    await setTimeout(200);
  }
  assert.equal(seen, wanted);
};

const reject = (id: string) =>
  ask(`/restaurant/${told.restaurant}/order/${id}/status`, "PATCH", {
    status: "rejected",
    reason: "busy",
  });

describe("paying at a bank", { skip }, () => {
  const devices = new Devices();
  const ordered: string[] = [];
  let desk: Page;
  let ana: Page;
  let other: Page;
  let id = "";
  afterEach(() => devices.draw());
  after(async () => {
    await devices.close();
    assert.deepEqual(devices.complaints, []);
  });

  const atBank = async () => {
    await ana.waitForURL(`${told.bank}/**`);
    return ana.url();
  };
  /** Orders with iDEAL, and returns the address of the bank's page. */
  const order = async (more?: () => Promise<void>) => {
    await ana.goto(`${told.node}/app/order/${told.first}`);
    await press(ana, /again$/);
    await more?.();
    await unfold(ana, "Pay with");
    await ana.getByRole("radio", { name: "iDEAL" }).check();
    await press(ana, toPay);
    return atBank();
  };
  const leaveBank = (page: Page) => page.getByRole("link", { name: "Return to the shop" }).click();
  const answer = async (page: string, button: string) => {
    await other.goto(page);
    await press(other, button);
  };

  test("operator switches a method on", async () => {
    desk = await openDesk(devices, told.node, told.operator);
    await desk.goto(`${told.node}/desk/city/paying`);
    const saved = desk.waitForResponse((it) => it.request().method() === "PUT" && it.ok());
    await desk.getByRole("switch", { name: /^iDEAL/ }).check();
    await saved;
    ana = await devices.open(`${told.node}/app/`, PHONE);
    ana.on("framenavigated", (frame) => {
      id = /\/order\/(\w+)/.exec(frame.url())?.[1] ?? id;
    });
    ana.on("request", (it) => {
      if (it.method() === "POST" && it.url().endsWith("/order")) ordered.push(it.url());
    });
    await ana.getByLabel("Street and number").fill("Calle Mayor 58");
    await press(ana, /^Calle Mayor 58/);
    await shows(ana, "Casa Marisol");
    await ana.goto(`${told.node}/app/orders`);
    await press(ana, /^Log in/);
    await logIn(ana, told.customer);
  });

  test("coming back without paying sends nothing to the kitchen", async () => {
    other = await devices.open(await order(), PHONE);
    await leaveBank(ana);
    await shows(ana, "Please confirm the payment with your bank.");
    await leaveBank(other);
    await shows(other, "has not confirmed");
    await other.goto(`${other.url()}&redirect_status=succeeded`);
    await shows(other, "has not confirmed");
    await becomes(id, "pending: action_required");
  });

  test("bank may return to a browser without a session", async () => {
    await answer(
      (await ana.getByRole("link", { name: "Continue to iDEAL" }).getAttribute("href")) ?? "",
      "Yes",
    );
    await shows(other, "Your payment has arrived");
    await shows(ana, SENT);
  });

  test("rejected order is refunded without help", async () => {
    await reject(id);
    await shows(ana, "could not accept", RETURNED);
    await becomes(id, "rejected: refunded");
    await shows(other, "goes back to you");
  });

  let old = "";
  test("going back from the bank makes no second order", async () => {
    old = await order();
    const page = `${told.node}/app/order/${id}`;
    await ana.goBack();
    await shows(ana, "Continue to iDEAL");
    await ana.goBack();
    await ana.waitForURL((url) => url.href !== page);
    assert.equal(await ana.getByRole("button", { name: toPay }).count(), 0);
    await ana.goto(page);
    await shows(ana, "Continue to iDEAL");
    assert.equal(ordered.length, 2);
  });

  test("end of an old attempt leaves the paid order alone", async () => {
    await press(ana, "Pay another way");
    await shows(ana, "If you have paid, please wait.");
    await ana.getByRole("radio", { name: "iDEAL" }).check();
    await press(ana, /^Pay €/);
    assert.notEqual(await atBank(), old);
    await press(ana, "Yes");
    await shows(ana, SENT);
    await answer(old, "No");
    await shows(other, "did not go through");
    await becomes(id, "placed: voided, authorized");
    await answer(old, "Yes");
    await becomes(id, "placed: refunded, authorized");
    await shows(ana, SENT, RETURNED);
    await reject(id);
    await becomes(id, "rejected: refunded, refunded");
  });

  test("dish that was paid for at the bank is asked for without another press", async () => {
    await order();
    await press(ana, "Yes");
    await shows(ana, SENT);
    await ask(`/restaurant/${told.restaurant}/order/${id}/status`, "PATCH", { status: "accepted" });
    await press(ana, "Add dishes");
    await ana.getByRole("dialog").getByRole("button", { name: /gyoza/ }).click();
    for (const name of [/^Add · /, "Show the new price", /^Agree/]) await press(ana, name);
    const link = ana.getByRole("link", { name: "Continue to iDEAL" });
    const choose = async () => {
      await ana.getByRole("radio", { name: "iDEAL" }).check();
      await press(ana, /^Agree/);
      return (await link.getAttribute("href")) ?? "";
    };
    await choose();
    await press(ana, "Pay another way");
    await answer(await choose(), "Yes");
    await shows(ana, "We are asking the restaurant for:");
    await becomes(id, "accepted: refunded, voided, authorized");
  });

  test("dish that a card's bank has confirmed is asked for without another press", async () => {
    await order();
    await press(ana, "Yes");
    await shows(ana, SENT);
    await ask(`/restaurant/${told.restaurant}/order/${id}/status`, "PATCH", { status: "accepted" });
    await press(ana, "Add dishes");
    await ana.getByRole("dialog").getByRole("button", { name: /gyoza/ }).click();
    for (const name of [/^Add · /, "Show the new price", /^Agree/]) await press(ana, name);
    await ana.getByRole("radio", { name: /^Test card that the bank confirms/ }).check();
    await press(ana, /^Agree/);
    await answer(
      (await ana.getByRole("link", { name: "Confirm" }).getAttribute("href")) ?? "",
      "Yes",
    );
    await shows(ana, "We are asking the restaurant for:");
  });

  test("voucher of a failed payment leads to the order that waits", async () => {
    const { account_id } = await ask<Order>(`/v1/order/${id}`);
    const { data } = await ask<Vouchers>(`/v1/admin/account/${account_id}/vouchers`, "POST", {
      amount: 500,
      reason: "late",
    });
    const enter = async () => {
      await unfold(ana, "Coupon");
      await ana.getByRole("textbox", { name: "Coupon" }).fill(data[0]?.code ?? "");
      await press(ana, "Apply");
    };
    await order(enter);
    await press(ana, "No");
    await shows(ana, "The payment with iDEAL was not completed.");
    const waiting = id;
    await ana.goto(`${told.node}/app/order/${told.first}`);
    await press(ana, /again$/);
    await enter();
    await shows(ana, "holds this coupon, and still waits for its payment");
    await ana.getByRole("link", { name: /^Go to order/ }).click();
    await ana.waitForURL(new RegExp(waiting));
    await ask(`/v1/admin/order/${waiting}/cancel`, "POST", {
      reason: "operator",
      fault: "platform",
    });
  });

  test("success after a failure is refunded, and the customer is told", async () => {
    const page = await order();
    await press(ana, "No");
    await shows(ana, "The payment with iDEAL was not completed.");
    await answer(page, "Yes");
    await shows(ana, RETURNED, "The order is not paid yet");
    await becomes(id, "pending: refunded");
    await ask(`/v1/admin/order/${id}/cancel`, "POST", { reason: "operator", fault: "platform" });
  });

  test("success after the order's expiry is refunded, and the customer is told", async () => {
    await order();
    await fetch(told.later, { method: "POST" });
    const login = await ask<{ access_token: string }>("/v1/login", "POST", told.operator);
    told.token = login.access_token;
    await becomes(id, "cancelled: voided");
    await press(ana, "Yes");
    await shows(ana, "It was not paid in time.", RETURNED);
    await becomes(id, "cancelled: refunded");
  });

  test("operator downloads the books and the yearly report", async () => {
    await desk.goto(`${told.node}/desk/money/exports`);
    for (const name of ["Download the books", /^20\d\d CSV$/]) {
      const [file] = await Promise.all([
        desk.waitForEvent("download"),
        desk.getByRole("button", { name }).last().click(),
      ]);
      assert.match(file.suggestedFilename(), /^(books.*zip|sellers.*csv)$/);
    }
  });
});
