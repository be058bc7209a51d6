import assert from "node:assert/strict";
import { test } from "node:test";
import { chooseLanguage } from "../core/language.ts";
import { numberOf, typedOf, type Unit, unitOf } from "./number.ts";

test("numbers are entered in usual units and stored as integers", () => {
  const cases: [Unit, number, string][] = [
    ["money", 199, "1.99"],
    ["percent", 50_000, "5"],
    ["percent", 1_250, "0.125"],
    ["factor", 1_250_000, "25"],
    ["minutes", 90_000, "1.5"],
    ["seconds", 30_000, "30"],
    ["metres", 1_500, "1500"],
  ];
  for (const [unit, value, typed] of cases) {
    assert.equal(typedOf(value, unit, "EUR"), typed, unit);
    assert.equal(numberOf(typed, unit, "EUR"), value, unit);
  }
  assert.equal(numberOf("1,99", "money", "EUR"), 199, "a comma is a point");
  assert.equal(numberOf("500", "money", "JPY"), 500, "a currency without a smaller unit");
});

test("field of the city settings has its unit", () => {
  assert.deepEqual(
    ["free_from", "service_millionths", "tip_ms", "offer_ms", "included_m", "deny_from"].map(
      unitOf,
    ),
    ["money", "percent", "hours", "seconds", "metres", "count"],
  );
});

test("invalid number is returned as undefined", () => {
  for (const typed of ["", "a", "-1", "1.999", "1.", "1 2", "1e3"]) {
    assert.equal(numberOf(typed, "money", "EUR"), undefined, typed);
  }
  assert.equal(numberOf("2.5", "count", "EUR"), undefined);
  assert.equal(typedOf(null, "money", "EUR"), "");
});

test("numbers are read and shown in the local format", (t) => {
  t.after(() => chooseLanguage("en"));
  chooseLanguage("de");
  assert.equal(typedOf(100_050, "money", "EUR"), "1000,50");
  assert.equal(numberOf("1.000", "money", "EUR"), 100_000);
  assert.equal(numberOf("1.500 m", "metres", "EUR"), 1_500);
  assert.equal(numberOf("5,5 %", "percent", "EUR"), 55_000);
  assert.equal(numberOf("1,500", "count", "EUR"), undefined);
});
