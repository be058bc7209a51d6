import assert from "node:assert/strict";
import { test } from "node:test";
import { isSize } from "./sizes.ts";

test("option is a size only if it names no other food", () => {
  for (const [title, name, expected] of [
    ["Pizza", "26 cm", true],
    ["Choose", 'Large (14")', true],
    ["Pizzagröße", "Groß", true],
    ["Tamaño", "Pequeña", true],
    ["Taille", "0,5 l", true],
    ["Size", "XXL", true],
    ["Size", "32 cm with cheese crust", false],
    ["Size", "", false],
    ["Choose your size", "Small", true],
    ["Cheese crust", "26 cm", false],
    ["Extra portion of peanut sauce", "small", false],
    ["Fries", "Large", false],
    ["Beer", "0.5 l", false],
  ] as const) {
    assert.equal(isSize(title, name), expected, `${title}: ${name}`);
  }
});
