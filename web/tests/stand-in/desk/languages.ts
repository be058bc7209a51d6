/** Made-up languages of a city: Italian and Dutch are shipped, and Polish was uploaded. */

import { LANGUAGES } from "../../../src/core/language.ts";
import type { LanguageState } from "../../../src/core/schema.ts";
import type { Part } from "../server.ts";

const TEXTS = { customer: 1_210, courier: 940, kitchen: 1_530, desk: 2_890, messages: 160 };

export const stateOf = (tag: string, more: Partial<LanguageState> = {}): LanguageState => ({
  tag,
  built_in: LANGUAGES.some((one) => one === tag),
  shipped: ["it", "nl"].includes(tag),
  on: tag !== "nl",
  uploaded: 0,
  outdated: 0,
  fuzzy: 0,
  parts: Object.entries(TEXTS).map(([part, texts]) => ({
    part,
    texts,
    translated: part === "desk" ? 0 : texts - 3,
  })),
  ...more,
});

export const BAD_LINES = [
  "line 412: the translation lacks the placeholder {name}",
  "line 980: the text does not end with a quotation mark",
];

export const languagesPart = (): Part => {
  const all = new Map([...LANGUAGES, "it", "nl"].map((tag) => [tag, stateOf(tag)]));
  const set = (tag: string, more: Partial<LanguageState>) => {
    all.set(tag, stateOf(tag, more));
    return stateOf(tag, more);
  };
  set("pl", { uploaded: 3_828, outdated: 12 });
  const file = (tag: string) => `msgid ""\nmsgstr "Language: ${tag}\\n"\n`;
  return {
    "GET /v1/admin/languages": () => ({ languages: [...all.values()] }),
    "GET /v1/admin/languages/template": () => file(""),
    "GET /v1/admin/languages/{tag}": ({ path }) => file(path.tag),
    "PUT /v1/admin/languages/{tag}": ({ path }) => ({
      ...set(path.tag, { on: true, uploaded: 3_828 }),
      fuzzy: 2,
    }),
    "POST /v1/admin/languages/{tag}/enable": ({ path }) => set(path.tag, { on: true }),
    "DELETE /v1/admin/languages/{tag}": ({ path }) => {
      const { built_in, shipped } = set(path.tag, { on: stateOf(path.tag).built_in });
      if (!(built_in || shipped)) all.delete(path.tag);
    },
  };
};
