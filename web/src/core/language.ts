/**
 * Language of the page. It is a signal, so all texts change when the user chooses another language.
 */

import { type ReadonlySignal, signal } from "@preact/signals";
import { small } from "./device/device.ts";

export const LANGUAGES = ["en", "de", "es", "pt", "fr"] as const;
export type Language = (typeof LANGUAGES)[number];

const spoken = signal<Language>("en");

/** Language of all texts, amounts and times. */
export const language: ReadonlySignal<Language> = spoken;

const known = (tag: string | undefined): Language | undefined =>
  LANGUAGES.find((one) => tag?.toLowerCase().split("-")[0] === one);

/** Changes the language and remembers it as the user's choice. */
export const chooseLanguage = (chosen: Language) => {
  small.write("language", chosen);
  speak(chosen);
};

const speak = (chosen: Language) => {
  spoken.value = chosen;
  if (typeof document !== "undefined") document.documentElement.lang = chosen;
};

/**
 * Selects the language: the user's choice, or else a language of the device, or else that of the
 * city.
 */
export const findLanguage = (ofCity?: string) => {
  const wished = typeof navigator === "undefined" ? [] : (navigator.languages ?? []);
  const first = wished.map(known).find((one) => one !== undefined);
  speak(known(small.read<string>("language")) ?? first ?? known(ofCity) ?? "en");
};
