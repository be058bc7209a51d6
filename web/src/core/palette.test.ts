import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { contrast, paletteOf } from "./palette.ts";

const css = readFileSync(new URL("../ui/tokens.css", import.meta.url), "utf8");
const tokens = Object.fromEntries(
  [...css.matchAll(/(--[\w-]+): light-dark\((#\w+), (#\w+)\)/g)].map(([, name, ...both]) => [
    name,
    both,
  ]),
);
const PAIRS = {
  "--act": ["--ground", "--paper", "--raised", "--sunk", "--act-soft", "--on-act"],
  "--act-deep": ["--on-act", "--act-soft"],
  "--act-soft": ["--ink", "--soft"],
};
const STEPS = ["00", "33", "66", "99", "cc", "ff"];
const BRANDS = STEPS.flatMap((r) => STEPS.flatMap((g) => STEPS.map((b) => `#${r}${g}${b}`)));

test("text is readable with any brand colour, in the light and the dark scheme", () => {
  assert.equal(contrast("#767676", "#ffffff").toFixed(2), "4.54");
  const pairs = Object.entries(PAIRS).flatMap(([one, all]) => all.map((it) => [one, it] as const));
  for (const brand of BRANDS) {
    const all = { ...tokens, ...paletteOf(brand) };
    for (const [one, other] of pairs) {
      const ratios = [0, 1].map((scheme) => contrast(all[one][scheme], all[other][scheme]));
      assert.ok(Math.min(...ratios) >= 4.5, `${brand}: ${one} and ${other} have ${ratios}`);
    }
  }
});

test("brand colour that is readable stays as it is", () => {
  assert.equal(paletteOf("#0b6650")["--act"]?.[0], "#0b6650");
});
