/**
 * Texts in the user's language. A sentence is one text with placeholders, as in "{name} is on the
 * way.", because the order of words differs between languages.
 *
 * The English texts define the type of the others. So a missing translation does not compile, and
 * neither does a placeholder without its value.
 */

import { signal } from "@preact/signals";
import { count } from "../format.ts";
import { builtIn, type Language } from "../language.ts";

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
  speakWith((key) => (Object.hasOwn(all.en, key) ? all[builtIn.value][key] : undefined));

type Filling = Record<string, unknown> & { count?: number };

type LookUp = (key: string, count?: number) => Text | undefined;

/** Adapts texts to the city's country: see `country-words.ts`. */
export const reword = signal((lookUp: LookUp): LookUp => lookUp);

/** Creates the function that fills in the texts which `lookUp` finds by their names. */
export const speakWith = <English>(lookUpAny: LookUp): Speak<English> => {
  const lookUp: LookUp = (key, count) => reword.value(lookUpAny)(key, count);
  const textOf = (key: string, count?: number): string => {
    // During an upgrade, a node of another version may have sent the texts.
    const text = lookUp(key, count) ?? key;
    if (typeof text === "string") return text;
    // In Brazil, unlike in Portugal, zero takes the singular.
    const tag = builtIn.value === "pt" ? "pt-PT" : builtIn.value;
    return text[new Intl.PluralRules(tag).select(Number(count)) as keyof Plural] ?? text.other;
  };
  const parts = (key: string, values: Filling = {}): unknown[] => {
    const text = textOf(key, values.count);
    const fill = (name: string) =>
      Object.hasOwn(values, name) ? shown(values[name], text) : `{${name}}`;
    // After splitting, every second piece is the name of a placeholder.
    return text
      .split(/\{(\w+)\}/)
      .map((piece, at) => (at % 2 === 0 ? piece : fill(piece)))
      .filter((piece) => piece !== "");
  };
  const find = (name: string) => {
    const text = lookUp(name);
    return typeof text === "string" && !text.includes("{") ? text : undefined;
  };
  const say = (key: string, values?: Filling) => parts(key, values).join("");
  return Object.assign(say, { parts, find }) as unknown as Speak<English>;
};

const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufefc]/;

/**
 * Formats a value for a placeholder: numbers in the user's language, and texts so that they and the
 * sentence each keep their own direction.
 */
const shown = (value: unknown, sentence: string): unknown => {
  if (typeof value === "number") return count(value);
  return typeof value === "string" && RIGHT_TO_LEFT.test(value + sentence)
    ? `\u2068${value}\u2069`
    : value;
};
