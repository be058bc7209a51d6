/**
 * Texts in the user's language. A sentence is one text with placeholders, as in "{name} is on the
 * way.", because the order of words differs between languages.
 *
 * The English texts define the type of the others. So a missing translation does not compile, and
 * neither does a placeholder without its value.
 */

import { count } from "../format.ts";
import { type Language, language } from "../language.ts";

/** One text, or one for each grammatical number: "{count} dish", "{count} dishes". */
export type Plural = { one?: string; many?: string; other: string };
export type Text = string | Plural;
/** Type of the texts in another language than English. */
export type Translation<English> = {
  [Key in keyof English]: English[Key] extends string ? string : Plural;
};

type PlacesIn<T extends string> = T extends `${string}{${infer Place}}${infer Rest}`
  ? Place | PlacesIn<Rest>
  : never;
type Places<T> = T extends string
  ? PlacesIn<T>
  : T extends { other: infer Other extends string }
    ? PlacesIn<Other> | "count"
    : never;
type Values<T, Value> = [Places<T>] extends [never]
  ? []
  : [values: { [P in Places<T>]: P extends "count" ? number : Value }];

/** Returns a text by its name, with values in its placeholders. */
export type Speak<English> = {
  <Key extends keyof English>(key: Key, ...values: Values<English[Key], string | number>): string;
  /**
   * Returns a text whose placeholders are filled with elements: `t.parts("is_coming", { name:
   * <b>Marta</b> })`.
   */
  parts: <Key extends keyof English, Element>(
    key: Key,
    ...values: Values<English[Key], string | number | Element>
  ) => (string | Element)[];
  /**
   * Returns the text with a name that is only known at run time. `undefined` if there is none, or
   * if it has placeholders.
   */
  find: (name: string) => string | undefined;
};

/** Creates the function that returns these texts in the current language. */
export const speak = <English extends Record<string, Text>>(
  all: Record<Exclude<Language, "en">, Translation<English>> & { en: English },
): Speak<English> =>
  speakWith((key) => (Object.hasOwn(all.en, key) ? all[language.value][key] : undefined));

/** Creates the function that fills in the texts which `lookUp` finds by their names. */
export const speakWith = <English>(lookUp: (key: string) => Text | undefined): Speak<English> => {
  const textOf = (key: string, values: Record<string, unknown>): string => {
    // During an upgrade, a node of another version may have sent the texts.
    const text = lookUp(key) ?? key;
    if (typeof text === "string") return text;
    // In Brazil, unlike in Portugal, zero takes the singular.
    const tag = language.value === "pt" ? "pt-PT" : language.value;
    const form = new Intl.PluralRules(tag).select(Number(values.count));
    return text[form as keyof Plural] ?? text.other;
  };
  const parts = (key: string, values: Record<string, unknown> = {}): unknown[] =>
    // After splitting, every second piece is the name of a placeholder.
    textOf(key, values)
      .split(/\{(\w+)\}/)
      .map((piece, at) => (at % 2 === 0 ? piece : shown(values[piece])))
      .filter((piece) => piece !== "");
  const find = (name: string) => {
    const text = lookUp(name);
    return typeof text === "string" && !text.includes("{") ? text : undefined;
  };
  const say = (key: string, values?: Record<string, unknown>) => parts(key, values).join("");
  return Object.assign(say, { parts, find }) as unknown as Speak<English>;
};

const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufefc]/;

/**
 * Formats a value for a placeholder: numbers in the user's language, and names so that Arabic or
 * Hebrew does not change the direction of the sentence.
 */
const shown = (value: unknown): unknown => {
  if (typeof value === "number") return count(value);
  return typeof value === "string" && RIGHT_TO_LEFT.test(value) ? `\u2068${value}\u2069` : value;
};
