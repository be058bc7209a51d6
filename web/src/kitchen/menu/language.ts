/** Language in which the user edits the menu. Texts in other languages do not change. */

import { signal } from "@preact/signals";
import { language } from "../../core/language.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { city } from "../../screens/city.ts";
import { packTags } from "../../screens/languages.ts";
import { type Words, wordsIn } from "../words.ts";

const chosen = signal<string | undefined>();

/** Language for editing: the one that the user has chosen, or else that of the city. */
export const writing = (): string => chosen.value ?? city().value?.language ?? language.value;
export const write = (tag: string) => {
  chosen.value = tag;
};

/** Languages that can be chosen, with their names. */
export const languages = (more: string[] = []): { value: string; text: string }[] => {
  const names = new Intl.DisplayNames([language.value], { type: "language" });
  const tags = new Set([writing(), ...(city().value?.languages ?? []), ...packTags(), ...more]);
  return [...tags].map((value) => ({ value, text: names.of(value) ?? value }));
};

/** Languages that a file can be in, beside those of the city. */
const OF_FILES = "ar de el en es fr hi it ja ko nl pl pt ru th tr uk vi zh".split(" ");
export const fileLanguages = (detected?: string | null) =>
  languages(detected ? [detected, ...OF_FILES] : OF_FILES);

/** Language tag under which a text is stored. It can have a region, such as `pt-BR` for `pt`. */
const tagIn = (words: Words): string => {
  const tags = Object.keys(words);
  const same = tags.find((tag) => wordsIn({ [tag]: "it" }, writing()) !== undefined);
  // Until the user chooses a language, an existing text is shown in its own language.
  return same ?? (chosen.value === undefined ? tags[0] : undefined) ?? writing();
};

/** Text that is edited. */
export const written = (words: Words = {}): string => words[tagIn(words)] ?? "";

/** Returns the texts with this one replaced. An empty text is removed. */
export const rewritten = (words: Words = {}, text: string): Words => {
  const tag = tagIn(words);
  const { [tag]: before, ...others } = words;
  if (text.trim() === "") return others;
  // An only text in another language, as in a sample menu, gives way to one in the page's language.
  const isForeign = wordsIn(words, writing()) === undefined && Object.keys(others).length === 0;
  return { ...others, [isForeign && text.trim() !== before ? writing() : tag]: text.trim() };
};

/** Reason why a typed name cannot be saved. `undefined` if there is one in any language. */
export const nameFault = (before: Words | undefined, text: string): string | undefined =>
  Object.keys(rewritten(before, text)).length === 0 ? m("name_missing") : undefined;
