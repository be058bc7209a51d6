import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import type { Refusal } from "../../core/api/call-error.ts";
import { answerTo } from "./answers.ts";

const basket = [
  { dish_id: "dsh_1" },
  { dish_id: "dsh_2", options: [{ option_id: "opt_1" }, { option_id: "opt_2" }] },
  { dish_id: "dsh_3" },
];
const refused = (code: string, more: object = {}): Refusal => ({
  type: "",
  title: code,
  status: 409,
  retryable: false,
  code: code as Refusal["code"],
  ...more,
});
const about = (code: string, more?: object) => answerTo(refused(code, more), basket);
const field = (pointer: string) => about("field_invalid", { errors: [{ pointer }] });

test("sold-out dish or option is marked at its line in the basket", () => {
  assert.deepEqual(about("out_of_stock", { dishes: ["dsh_3"], options: ["opt_2"] }), {
    about: "lines",
    lines: { 1: "option_sold_out", 2: "sold_out" },
  });
  const errors = [{ pointer: "/basket/2" }, { pointer: "/basket/0/options/1" }];
  assert.deepEqual(about("basket_invalid", { errors }), {
    about: "lines",
    lines: { 0: "wrong", 2: "wrong" },
  });
});

test("rejected time is answered with free times", () => {
  const slots = ["2026-03-01T18:30:00.000Z"];
  assert.deepEqual(about("slot_full", { slots }), { about: "time", slots });
  assert.deepEqual(about("restaurant_closed", { next_open: slots[0] }), {
    about: "time",
    slots: [],
    from: slots[0],
  });
  assert.deepEqual(about("restaurant_closed", { next_open: null }), {
    about: "time",
    slots: [],
    from: undefined,
  });
});

test("invalid field is shown where it is on the page", () => {
  assert.deepEqual(field("/address/lines"), { about: "door", field: "lines" });
  assert.deepEqual(field("/address/door_note"), { about: "door", field: "note" });
  assert.deepEqual(field("/payment/token"), { about: "means" });
  assert.deepEqual(field("/basket/1/note"), { about: "lines", lines: { 1: "wrong" } });
  assert.deepEqual(field("/something/new"), { about: "nothing" });
});

/** Error codes of a quote or an order that are only explained by a text. */
const WORDS_ONLY = [
  "order_declined",
  "banned",
  "restaurant_unknown",
  "dish_unknown",
  "rate_limited",
];

test("every error code of an order has an answer on the page", () => {
  const page = readFileSync("../docs/reference/error-codes.md", "utf8");
  const codes = [
    "restaurant_closed",
    "restaurant_paused",
    "fulfilment_off",
    "slot_full",
    "coupon_refused",
    "coupon_unknown",
    "cash_barred",
    "cash_limit",
    "not_deliverable",
    "out_of_stock",
    "price_changed",
    "quote_expired",
    "quote_unknown",
    "basket_invalid",
    "below_minimum",
    "address_unknown",
    "payment_method_unknown",
  ];
  for (const code of codes) {
    assert.ok(page.includes(`\`${code}\``), `${code} is no code any more`);
    assert.notEqual(about(code).about, "nothing", code);
  }
  for (const code of WORDS_ONLY) assert.equal(about(code).about, "nothing", code);
  assert.deepEqual(about("quote_used", { order_id: "ord_1" }), {
    about: "placed",
    order_id: "ord_1",
  });
});
