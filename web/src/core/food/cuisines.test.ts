import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { chooseLanguage } from "../language.ts";
import { CUISINES, cuisineKey, cuisineName, cuisineNames } from "./cuisines.ts";

const listsIn = (path: string, pattern: RegExp): string[] => {
  const text = readFileSync(new URL(`../../../../${path}`, import.meta.url), "utf8");
  return [...text.matchAll(pattern)].flatMap(([, list = ""]) => list.split(", "));
};

test("every cuisine of the search words and of the sample menus is translated", () => {
  const all = [
    ...listsIn("search/meaning/cuisines.toml", /^(?:\[|also = ")(.+)["\]]$/gm),
    ...listsIn("cli/src/menu_sample/dishes.txt", /^= (?:any, )?(.+)$/gm),
  ];
  assert.ok(all.length > 200);
  const unknown = all.filter((one) => !CUISINES.includes(cuisineKey(one)));
  assert.deepEqual(unknown, []);
});

test("untidy spellings are translated, and unknown cuisines are tidied", () => {
  chooseLanguage("de");
  for (const [cuisine, name] of Object.entries({
    italian: "Italienisch",
    "Near-east": "Orientalisch",
    _steakhouse: "Steakhaus",
    soups: "Suppen",
    swiss: "Schweizerisch",
    _leitão_assado: "Leitão assado",
    constructor: "Constructor",
  })) {
    assert.equal(cuisineName(cuisine), name);
  }
  assert.equal(cuisineNames(["cafe", "coffee_shop", "_", "cake"]), "Café · Kuchen");
});
