/**
 * Language of the page. It is a signal, so all texts change when the user chooses another language.
 */

import { type ReadonlySignal, signal } from "@preact/signals";
import { small } from "./device/device.ts";

/** The built-in languages. A city adds others as packs: see `texts/packs.ts`. */
export const LANGUAGES = ["en", "de", "es", "pt", "fr"] as const;
export type Language = (typeof LANGUAGES)[number];

/** Returns a pack's text, in its form for `count`. `undefined` if the pack lacks it. */
export type Pack = (area: string, name: string, count?: number) => string | undefined;

const spoken = signal("en");

/** BCP 47 tag of the language of all texts, amounts and times. */
export const language: ReadonlySignal<string> = spoken;
/** Language of the texts that do not come from a pack. */
export const builtIn = signal<Language>("en");
export const pack = signal<Pack | undefined>();

export const setLanguage = (base: Language, tag: string = base, texts?: Pack) => {
  builtIn.value = base;
  pack.value = texts;
  spoken.value = tag;
  if (typeof document !== "undefined") document.documentElement.lang = tag;
};

const primary = (tag: string) => tag.toLowerCase().split("-")[0];

/** Selects among tags: the user's choice, or else a language of the device, or else the city's. */
export const preferred = <Tag extends string>(tags: readonly Tag[], ofCity = "") => {
  const wished = typeof navigator === "undefined" ? [] : (navigator.languages ?? []);
  return [small.read<string>("language") ?? "", ...wished, ofCity]
    .map(
      (wish) =>
        tags.find((tag) => tag.toLowerCase() === wish.toLowerCase()) ??
        tags.find((tag) => primary(tag) === primary(wish)),
    )
    .find(Boolean);
};

/** Selects among the built-in languages. */
export const findLanguage = (ofCity?: string) => setLanguage(preferred(LANGUAGES, ofCity) ?? "en");

/** Remembers the user's choice. A built-in language is used at once. */
export const chooseLanguage = (chosen: string) => {
  small.write("language", chosen);
  if (LANGUAGES.includes(chosen as Language)) setLanguage(chosen as Language);
};
