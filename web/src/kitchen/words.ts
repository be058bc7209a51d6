/** Selects a text such as the name of a dish from its translations. */

import { language } from "../core/language.ts";
import { city } from "../screens/city.ts";

export type Words = Record<string, string>;

const kindOf = (tag: string) => tag.toLowerCase().split("-")[0] ?? "";

/** Text in this language or a variant of it, such as `pt` for `pt-BR`. */
export const wordsIn = (words: Words, tag: string): string | undefined =>
  words[tag] ?? Object.entries(words).find(([one]) => kindOf(one) === kindOf(tag))?.[1];

/** Text in the user's language, or else in that of the city, or else in any. */
export const named = (words: Words): string =>
  wordsIn(words, language.value) ??
  wordsIn(words, city().value?.language ?? "") ??
  Object.values(words)[0] ??
  "";
