import assert from "node:assert/strict";
import { test } from "node:test";
import { chooseLanguage, LANGUAGES, preferred, setLanguage } from "../language.ts";
import { packOf } from "./packs.ts";
import { speakWith } from "./speak.ts";

const polishForm = (n: number) => {
  if (n === 1) return 0;
  return n % 10 >= 2 && n % 10 <= 4 && (n % 100 < 12 || n % 100 > 14) ? 1 : 2;
};
const en = {
  dishes: { one: "One dish", other: "{count} dishes" },
  orders: { one: "One order", other: "{count} orders" },
  hello: "Hello {name}",
  call: "Call {phone}",
} as const;
const pack = packOf({
  version: "1",
  plurals: Array.from({ length: 200 }, (_, n) => polishForm(n)).join(""),
  areas: {
    menu: {
      dishes: ["{count} danie", "{count} dania", "{count} dań"],
      hello: ["<b>{name}</b> {constructor} {__proto__}"],
      call: ["התקשרו {phone}"],
    },
  },
});
const t = speakWith<typeof en>((key, count) => pack("menu", key, count) ?? en[key as "hello"]);

test("pack selects the Polish plural forms", () => {
  setLanguage("en", "pl", pack);
  const said = [0, 1, 2, 5, 12, 22, 112, 1001, 1002].map((count) => t("dishes", { count }));
  const right = "0 dań|1 danie|2 dania|5 dań|12 dań|22 dania|112 dań|1001 dań|1002 dania";
  assert.equal(said.join("|"), right);
  assert.equal(pack("menu", "dishes", 1.5), "{count} dań");
});

test("text that a pack lacks has the plural forms of its own language", () => {
  setLanguage("en", "ru", pack);
  assert.equal(t("orders", { count: 21 }), "21 orders");
});

test("texts of a pack stay text", () => {
  assert.equal(t("hello", { name: "Ola" }), "<b>Ola</b> {constructor} {__proto__}");
  assert.equal(pack("menu", "constructor"), undefined);
  assert.equal(pack("menu", "__proto__"), undefined);
});

test("phone number keeps its order in a sentence from right to left", () => {
  assert.equal(t("call", { phone: "+34 600" }), "התקשרו \u2068+34 600\u2069");
});

test("exact tag wins over its language, and a choice that is not offered is skipped", () => {
  const offered = [...LANGUAGES, "pt-BR", "zh-Hans"];
  const found = ["pt-br", "pt-PT", "zh-CN"].map((wish) => {
    chooseLanguage(wish);
    return preferred(offered);
  });
  assert.deepEqual(found, ["pt-BR", "pt", "zh-Hans"]);
  assert.equal(preferred(["it", "nl"], "nl-BE"), "nl");
});
