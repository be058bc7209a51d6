/**
 * Tests of the app for operators in a browser: problems with deliveries, calls of customers, and
 * conflicting changes.
 */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import type { Order } from "../../src/core/schema.ts";
import { orders } from "../stand-in/desk/made.ts";
import { deskPart } from "../stand-in/desk.ts";
import { type Part, refuse, type Stream } from "../stand-in/server.ts";
import { unfold } from "../unfold.ts";
import { openApps, skip } from "./opened.ts";

const DESK = { viewport: { width: 1_440, height: 900 }, reducedMotion: "reduce" } as const;
const orderAt = (at: number) => orders[at] as Order;

/** Logs in with the form, as a user with this role. */
const begin = async (page: Page, name = "operator") => {
  await page.getByLabel("Mobile number or e-mail").fill(`${name}@marisol.example`);
  await page.getByLabel("Password").fill("correct horse");
  await page.keyboard.press("Enter");
  await page.getByRole("heading", { name: "Needs attention" }).waitFor();
};

/** Presses Tab until an element with this name has the focus. */
const tabTo = async (page: Page, name: string | RegExp) => {
  const seen: string[] = [];
  for (let presses = 0; presses < 80; presses++) {
    await page.keyboard.press("Tab");
    const focused = await page.evaluate(() => {
      const it = document.activeElement as HTMLInputElement | null;
      const label = it?.labels?.[0] ?? it?.closest("label");
      return `${it?.getAttribute("aria-label") ?? label?.textContent ?? it?.textContent}`;
    });
    if (typeof name === "string" ? focused === name : name.test(focused)) return;
    seen.push(focused);
  }
  assert.fail(`the Tab key does not reach ${name}, only: ${seen.join(", ")}`);
};

test("operator finds a courier for a delivery with the keyboard alone", { skip }, async (t) => {
  const { open } = await openApps(t, [deskPart()], DESK);
  const page = await open("/desk/");
  await begin(page);
  const { number } = orderAt(40);
  await tabTo(page, `Find a courier: ${number}`);
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("Enter");
  await page.getByRole("heading", { name: "Offer the delivery to a courier" }).waitFor();
  await tabTo(page, /m$/);
  await page.keyboard.press("Space");
  await tabTo(page, "Send the offer");
  await page.keyboard.press("Enter");
  await page.getByText("The offer was sent.").first().waitFor();
  await page.waitForFunction(
    (label) => document.activeElement?.getAttribute("aria-label") === label,
    `Find a courier: ${number}`,
  );
});

test("operator finds an order by its number and refunds it with the keyboard alone", {
  skip,
}, async (t) => {
  const { open } = await openApps(t, [deskPart()], DESK);
  const page = await open("/desk/");
  await begin(page);
  const { number, receipt } = orderAt(120);
  await page.keyboard.press("Control+k");
  await page.keyboard.type(number.toLowerCase());
  await page.keyboard.press("Enter");
  await page.getByRole("heading", { name: `Order ${number}` }).waitFor();
  await tabTo(page, "Refund");
  await page.keyboard.press("Enter");
  const sheet = page.getByRole("dialog");
  const give = sheet.locator("button[type=submit]");
  await give.waitFor();
  assert.ok(await give.isDisabled(), "nothing is chosen yet");
  await tabTo(page, `Add one: ${receipt.lines[0]?.title}`);
  await page.keyboard.press("Enter");
  const price = ((receipt.lines[0]?.unit.amount ?? 0) / 100).toFixed(2);
  assert.equal(await give.textContent(), `Refund €${price}`, "the button says what it does");
  await tabTo(page, /^restaurant$/i);
  await page.keyboard.press("Space");
  await tabTo(page, /^Reason/);
  await page.keyboard.type("cold food");
  await tabTo(page, `Refund €${price}`);
  await page.keyboard.press("Enter");
  await page.getByText("The refund is on its way.").first().waitFor();
  await page.getByText("Refund in progress", { exact: true }).waitFor();
});

test("order follows its stream on the way, and events after its end", { skip }, async (t) => {
  const riding = orders.find((it) => it.courier_id && it.state === "handed_off") as Order;
  let [stored, reads] = [riding, 0];
  const streams: { order?: Stream; city?: Stream } = {};
  const part: Part = {
    "GET /v1/order/{order_id}": () => {
      reads++;
      return stored;
    },
    "GET /v1/events/stream": (_, stream) => {
      streams.city = stream;
    },
    "GET /v1/order/{order_id}/stream": ({ query }, stream) => {
      const isOldNode = streams.order !== undefined;
      streams.order = stream;
      stored = { ...riding, number: isOldNode ? "STATELESS" : "FIRST" };
      if (isOldNode) stream.tell({ type: "delivery.at_door", subject: riding.order_id });
      else if (query.with_state) stream.state({ index: 1, order: stored });
    },
  };
  const page = await (await openApps(t, [part, deskPart()], DESK)).open("/desk/");
  const shows = (it: string) => page.getByRole("heading", { name: `Order ${it}` }).waitFor();
  await begin(page);
  await page.keyboard.press("Control+k");
  await page.keyboard.type(riding.number.toLowerCase());
  await page.keyboard.press("Enter");
  await shows("FIRST");
  const before = reads;
  assert.ok(streams.city);
  streams.city.tell({ type: "delivery.at_door", subject: riding.order_id });
  streams.order?.state({ index: 2, order: { ...riding, number: "SECOND" } });
  await shows("SECOND");
  // The desk may put a request off for three seconds.
  await page.waitForTimeout(3_200);
  assert.equal(reads, before);
  streams.order?.close();
  await shows("STATELESS");
  stored = { ...riding, number: "ENDED", state: "completed" };
  streams.order?.state({ index: 3, order: stored });
  await shows("ENDED");
  stored = { ...stored, number: "LATER" };
  streams.city.tell({ type: "order.completed", subject: riding.order_id });
  await shows("LATER");
});

test("error message is shown next to the data that was entered", { skip }, async (t) => {
  const no: Part = {
    "POST /v1/admin/order/{id}/refund": () => {
      throw refuse(409, "over_captured", { left: { amount: 250, currency: "EUR" } });
    },
  };
  const { open } = await openApps(t, [no, deskPart()], DESK);
  const page = await open("/desk/");
  await begin(page);
  await page.goto(`${page.url()}orders/${orderAt(121).order_id}`);
  await page.getByRole("button", { name: "Refund", exact: true }).click();
  const sheet = page.getByRole("dialog");
  await sheet.getByRole("radio", { name: "An amount" }).check();
  await sheet.getByLabel("Amount", { exact: true }).fill("3,50");
  await sheet.getByRole("radio", { name: "platform" }).check();
  await sheet.getByLabel("Reason").fill("our mistake");
  await sheet.getByRole("button", { name: "Refund €3.50" }).click();
  await sheet.getByText("At most €2.50 can still be refunded.").waitFor();
  assert.equal(await sheet.getByLabel("Reason").inputValue(), "our mistake");
});

test("cost is shown before an operator cancels an order", { skip }, async (t) => {
  const { open } = await openApps(t, [deskPart()], DESK);
  const page = await open("/desk/");
  await begin(page);
  const order = orders.find(({ state }) => state === "preparing");
  await page.goto(`${page.url()}orders/${order?.order_id}`);
  await unfold(page, "More actions");
  await page.getByRole("button", { name: "Cancel the order" }).click();
  const sheet = page.getByRole("dialog");
  await sheet.getByLabel("Reason").selectOption("too_slow");
  await sheet.getByText("The customer pays nothing.").waitFor();
  await sheet.getByText("The restaurant is paid for the dishes.").waitFor();
  await sheet.getByRole("button", { name: "Cancel the order" }).click();
  await page.getByText("The order was cancelled.").first().waitFor();
  await page.locator(".order .badge", { hasText: "Cancelled" }).waitFor();
});

test("changes of two operators to the fees are both kept", { skip }, async (t) => {
  const { open, node } = await openApps(t, [deskPart()], DESK);
  const page = await open("/desk/");
  await begin(page);
  await page.getByRole("link", { name: "City" }).click();
  await page.getByRole("link", { name: "Prices and sales" }).click();
  await page.getByRole("link", { name: "Fees" }).click();
  const bag = page.getByLabel("Bag (EUR)");
  await bag.fill("0.20");
  // The field changes together with the note, so no frame shows the note beside the old value.
  const seen = await page.getByLabel("Service fee (EUR)").evaluateHandle((it: HTMLInputElement) => {
    const values: string[] = [];
    new MutationObserver(() => {
      if (document.body.textContent?.includes("Somebody else")) values.push(it.value);
    }).observe(document.body, { childList: true, subtree: true });
    return values;
  });
  const address = `${node.url}/v1/admin/fees`;
  const { now, version } = await (await fetch(address)).json();
  const headers = { "If-Match": `"${version}"`, "Content-Type": "application/json" };
  await fetch(address, { method: "PUT", headers, body: JSON.stringify({ ...now, service: 120 }) });
  await page.getByText("Somebody else has changed these settings").waitFor();
  assert.equal((await seen.jsonValue())[0], "1.20");
  assert.equal(await bag.inputValue(), "0.20");
  await page.getByRole("button", { name: "Apply changes" }).click();
  const sheet = page.getByRole("dialog");
  await sheet.getByText("would have been more expensive").waitFor();
  await sheet.getByRole("button", { name: "Apply changes" }).click();
  await page.getByText("The changes were saved.").first().waitFor();
  const { now: after } = await (await fetch(address)).json();
  assert.deepEqual([after.service, after.bag], [120, 20]);
});

/** Addresses of pages that have buttons for changes, depending on the role of the user. */
const PAGES = [
  "",
  `orders/${orderAt(120).order_id}`,
  `orders/${orderAt(40).order_id}`,
  "queues/complaints",
  "queues/fraud",
  "queues/messages",
  "queues/approvals",
  "people/bans",
  "people/roles",
  `people/account/${orderAt(3).account_id}`,
  `people/work/${orderAt(3).restaurant_id}`,
  "city/zones",
  "city/coupons",
  "money/payouts",
  "money/cash",
  "money/balances",
  "city/nodes",
];
const OF_OPERATORS =
  /^(Ban|Lift|Give a role|Remove the role|Approve|Set a|Delete|Export|Allow|Reject|Pay out|Add|Edit|Change(?! order| the name on the receipt)|Stay|Enter|Single|Record a tax)/;
const OF_SUPPORT =
  /Change order|name on the receipt|voucher|Correct|Slow down|Decide|courier|Answer|Send again|Refund|Cancel the order|Clear|Record an|Record a hand|Mark as/;

for (const [role, refused] of [
  ["auditor", [OF_OPERATORS, OF_SUPPORT]],
  ["support", [OF_OPERATORS]],
] as const) {
  test(`${role} sees no button for an action without permission`, { skip }, async (t) => {
    const me: Part = {
      "GET /v1/me": ({ account }) => ({ account_id: account, restaurants: [], operator: role }),
    };
    const { open } = await openApps(t, [me, deskPart()], DESK);
    const page = await open("/desk/");
    await begin(page, role);
    const start = page.url();
    for (const path of PAGES) {
      await page.goto(start + path);
      await page.locator("main :is(h2, h3, td, .row, .need)").first().waitFor();
      for (const names of refused) {
        // Pins on a map name a problem, and only open its order.
        const buttons = page
          .getByRole("button", { name: names })
          .and(page.locator("main :not(.pin > *)"));
        assert.deepEqual(await buttons.allTextContents(), [], path);
      }
    }
    await page.goto(`${start}city/fees`);
    assert.ok(await page.getByLabel("Bag (EUR)").isDisabled());
  });
}

test("table can be scrolled to its thousandth row", { skip }, async (t) => {
  const { open } = await openApps(t, [deskPart()], DESK);
  const page = await open("/desk/");
  await begin(page);
  await page.goto(`${page.url()}orders?only=all`);
  const rows = page.locator("tbody tr");
  await rows.nth(99).waitFor({ state: "attached" });
  while ((await rows.count()) < 1_000) {
    const before = await rows.count();
    await rows.last().scrollIntoViewIfNeeded();
    await rows.nth(before).waitFor({ state: "attached" });
  }
  await rows.nth(999).scrollIntoViewIfNeeded();
  const { number } = orderAt(999);
  await page.getByRole("link", { name: number }).first().click();
  await page.getByRole("heading", { name: `Order ${number}` }).waitFor();
});

test("operator goes from a courier's plan to the reasons for that courier", { skip }, async (t) => {
  const { open } = await openApps(t, [deskPart()], DESK);
  const page = await open("/desk/");
  await begin(page);
  await page.getByRole("link", { name: "Plans" }).click();
  await page.getByRole("link", { name: "One delivery has no courier in the plan" }).waitFor();
  await page
    .getByRole("button", { name: /^Show on the map/ })
    .last()
    .click();
  await page.getByRole("img", { name: "Bar <b>El Faro</b>" }).waitFor();
  await page
    .getByRole("link", { name: /^Deliver / })
    .first()
    .click();
  await unfold(page, "Why this courier");
  await page.getByText(/All customers together would wait 1:35\smin longer/).waitFor();
});
