/** Languages that the city offers, and their names. */

import { LANGUAGES, language } from "../core/language.ts";
import { city } from "./city.ts";

/** Tags of the city's packs. */
export const packTags = (): string[] => city().value?.packs?.map(({ tag }) => tag) ?? [];

/** Tags of the built-in languages, then of the packs. */
export const offeredLanguages = (): string[] => [...new Set([...LANGUAGES, ...packTags()])];

/** Name of a language, by default in the user's. It is the tag if the browser knows no name. */
export const languageName = (tag: string, spoken = language.value): string => {
  const name = new Intl.DisplayNames([spoken], { type: "language" }).of(tag) ?? tag;
  return name === tag ? tag : name.replace(/^./u, (first) => first.toLocaleUpperCase(spoken));
};
