/** Finds things on German pages by their English words, so that a story stays readable. */

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import type { Locator, Page } from "playwright-core";
import { unfold as unfoldRow } from "../unfold.ts";

const FOLDER = new URL("../../src/core/texts/", import.meta.url);
const GAP = /\{\w+\}/g;

const patterns = new Map<string, string[]>();
for (const area of readdirSync(FOLDER).filter((name) => !name.includes("."))) {
  const read = async (language: string): Promise<Record<string, unknown>> =>
    (await import(new URL(`${area}/${language}.ts`, FOLDER).href))[language];
  const german = await read("de");
  for (const [key, text] of Object.entries(await read("en"))) {
    const words = String(text).replace(GAP, "…");
    const parts = String(german[key])
      .split(GAP)
      .map((it) => it.replace(/[$()*+.?[\\\]^|]/g, "\\$&").replace(/\s/g, "\\s"));
    patterns.set(words, [...(patterns.get(words) ?? []), parts.join(".*")]);
  }
}

/** Matches the German for a whole English text, in which `…` stands for each value. */
export const de = (english: string): RegExp => {
  const found = patterns.get(english);
  assert.ok(found, `no app says "${english}"`);
  return new RegExp(`(${found.join("|")})`);
};

type Scope = Page | Locator;
const whole = (english: string) => new RegExp(`^${de(english).source}$`);

export const button = (on: Scope, english: string) =>
  on.getByRole("button", { name: whole(english) }).last();
export const press = async (on: Scope, ...all: string[]) => {
  for (const english of all) await button(on, english).click();
};
export const follow = (on: Scope, english: string) =>
  on
    .getByRole("link", { name: de(english) })
    .first()
    .click();
export const choose = (on: Scope, english: string) =>
  on.getByRole("radio", { name: new RegExp(`^${de(english).source}`) }).check();
export const fill = (on: Scope, english: string, text: string) =>
  on.getByLabel(de(english)).and(on.locator("input, textarea")).last().fill(text);
export const says = (on: Scope, english: string) => on.getByText(de(english)).first().waitFor();
/** Opens a row or a menu, unless it is open. */
export const unfold = (on: Scope, english: string) =>
  unfoldRow(on, new RegExp(`^${de(english).source}`));
