import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { basename } from "node:path";
import { test } from "node:test";
import { en as cuisines } from "../../core/texts/cuisines/en.ts";
import { drawingOf } from "./dishes.ts";
import { sceneOf, signOf } from "./scenes.ts";

const SEEDS = Array.from({ length: 40 }, (_, at) => `res_${at}`);

test("every drawing that is named has a file, and every file is used", () => {
  const files = readdirSync(new URL("drawings", import.meta.url), { recursive: true })
    .map((path) => basename(`${path}`))
    .filter((name) => name.includes("."));
  assert.equal(new Set(files).size, files.length, "two folders have a drawing of the same name");
  const words = readFileSync(new URL("dishes.ts", import.meta.url), "utf8");
  const named = [
    ...(words.match(/(?<=^|`)\w+(?=: )/gm) ?? []),
    ...Object.keys(cuisines).flatMap((key) =>
      SEEDS.flatMap((seed) => sceneOf([key], seed).drawings),
    ),
  ];
  assert.deepEqual(new Set(named.map((name) => `${name}.svg`)), new Set(files));
});

test("only cuisines without typical dishes have the neutral drawing", () => {
  const neutral = Object.keys(cuisines).filter((key) => signOf(key) === "cloche");
  assert.deepEqual(neutral, ["buffet", "european", "fine_dining", "fusion", "international"]);
});

test("restaurants of one cuisine get different tables, and vegan ones no meat", () => {
  const tables = SEEDS.slice(0, 10).map((seed) => sceneOf(["portuguese"], seed).drawings.join());
  assert.ok(new Set(tables).size >= 8, tables.join(" "));
  assert.deepEqual(sceneOf(["grill", "vegan"], "a"), sceneOf(["vegan"], "a"));
});

test("dishes are recognised in five languages", () => {
  for (const [drawing, titles] of Object.entries({
    beer: ["Craft beer 33cl", "Weißbier 0,5 l", "Cerveza de grifo", "Cerveja", "Bière blonde"],
    water: ["Still water", "Mineralwasser", "Agua con gas", "Água das Pedras", "Eau gazeuse"],
    soup: ["Hot and sour soup", "Fischsuppe", "Sopa de peixe", "12. Soupe à l’oignon"],
    cake: ["Coffee cake", "Käsekuchen", "Bolo de café"],
    cod: ["Beer battered cod", "Bacalhau à Brás"],
    chicken: ["Grilled chicken with rice", "Frango com batatas fritas"],
  })) {
    for (const title of titles) assert.equal(drawingOf(title), drawing, title);
  }
  assert.equal(drawingOf("Chicken", { category: "Pizzas" }), "pizza");
});

test("a dish gets no drawing rather than a wrong one", () => {
  for (const title of [
    "Coq au vin",
    "Wildschwein",
    "Ginger beer",
    "Water spinach",
    "Fish cakes",
    "Arroz doce",
    "Milchreis",
    "Tuna steak",
    "Vegan chicken",
    "Burger sauce",
    "The special",
    "Steak and fries",
    "Pain au chocolat",
    "寿司",
    "",
  ]) {
    assert.equal(drawingOf(title), undefined, title);
  }
});
