import assert from "node:assert/strict";
import { test } from "node:test";
import * as format from "./format.ts";
import { chooseLanguage } from "./language.ts";
import { learnTime, now } from "./time/clock.ts";
import { amountOf } from "./typed-number.ts";

const plain = (text: string) => text.replace(/[\u00a0\u202f]/g, " ");

test("amounts are integers with the number of decimals of their currency", () => {
  format.setRegion("Europe/Lisbon", "PT");
  chooseLanguage("en");
  assert.equal(format.money({ amount: 540, currency: "EUR" }), "€5.40");
  assert.equal(plain(format.money({ amount: 540, currency: "JPY" })), "JP¥540");
  chooseLanguage("pt");
  assert.equal(plain(format.money({ amount: 123_456, currency: "EUR" })), "1234,56 €");
  chooseLanguage("en");
});

test("typed amount is parsed without rounding, or rejected", () => {
  const amounts = ["5,4", " 5.40 ", "5", "5.405", "five", "-5", ""].map(
    (text) => amountOf(text, "EUR")?.amount,
  );
  assert.deepEqual(amounts, [540, 540, 500, undefined, undefined, undefined, undefined]);
  assert.equal(amountOf("5.1", "JPY"), undefined);
  assert.equal(amountOf("19.99", "EUR")?.amount, 1999);
});

test("typed amount is read in the format of the user's language", () => {
  const cases = [
    ["de", "1.000", 100_000],
    ["de", "1,000", undefined],
    ["de", "1.234,50 €", 123_450],
    ["de", "1.00.0", undefined],
    ["pt", "1 000,5", 100_050],
    ["fr", "1\u202f000", 100_000],
    ["es", "0.500", undefined],
    ["en", "1,000", 100_000],
    ["en", "€1,234.50", 123_450],
    ["en", "$5", undefined],
    ["en", "1,234,50", undefined],
    ["en", "1.000", undefined],
  ] as const;
  for (const [language, typed, amount] of cases) {
    chooseLanguage(language);
    assert.equal(amountOf(typed, "EUR")?.amount, amount, `${language} ${typed}`);
  }
});

test("amounts are shown and read with the decimals of the city", () => {
  const cases: [string, number, string, number | undefined, RegExp?][] = [
    ["HUF", 2, "2500", 250_000, / 2,500(\.00)?$/],
    ["RSD", 2, "99,5", 9_950, / 99\.50$/],
    ["ALL", 2, "1.200", 120_000, / 1,200$/],
    ["IQD", 3, "5000", 5_000_000, / 5,000$/],
    ["ISK", 0, "12 490", 12_490, / 12,490$/],
    ["KWD", 3, "2,750", 2_750, / 2\.750$/],
    ["JPY", 0, "0.500", undefined],
    ["JPY", 0, "12,34", undefined],
    ["EUR", 2, "2.500", undefined],
  ];
  for (const [currency, decimals, typed, amount, shown] of cases) {
    format.setRegion("UTC", "", currency, decimals);
    assert.equal(amountOf(typed, currency)?.amount, amount, `${typed} ${currency}`);
    if (amount && shown) assert.match(plain(format.money({ amount, currency })), shown);
  }
});

test("times are shown in the time zone of the city", () => {
  const at = "2026-07-02T23:30:00Z";
  format.setRegion("Europe/Madrid", "ES");
  assert.equal(format.time(at), "01:30");
  assert.equal(format.date(at), "3 July 2026");
  format.setRegion("America/New_York", "US");
  assert.equal(plain(format.time(at)), "07:30 PM");
  format.setRegion("Europe/Madrid", "ES");
});

test("distances and durations are shown with suitable precision", () => {
  assert.deepEqual(
    [format.distance(612), format.distance(2_140), format.countdown(227.2), format.countdown(-3)],
    ["610 m", "2.1 km", "3:48", "0:00"],
  );
  assert.equal(format.ago(now() - 185_000), "3 minutes ago");
  assert.equal(format.day(now() + 86_400_000), "tomorrow");
});

test("server time corrects a device clock that is minutes off", (t) => {
  t.mock.timers.enable({ apis: ["Date"], now: Date.now() });
  const device = Date.now();
  const seconds = (at: number) => new Date(at).toUTCString();
  learnTime(seconds(device), device - 100, device);
  assert.equal(now(), Date.now(), "a clock that may be right is left alone");
  learnTime(seconds(device + 300_000), device - 100, device);
  assert.ok(Math.abs(now() - Date.now() - 300_000) < 1_200);
  learnTime(seconds(device), device - 100, device);
  learnTime(null, device, device);
  assert.ok(Math.abs(now() - Date.now()) < 1_200);
});
