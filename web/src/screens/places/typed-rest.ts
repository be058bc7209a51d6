/** Compares a typed address with a place of the map, and keeps what the place lacks: a floor. */

import type { PlaceFound } from "../../core/schema.ts";
import { withNumberFirst } from "./number-first.ts";

const plain = (word: string) =>
  word
    .toLowerCase()
    .replace(/ß/g, "ss")
    .normalize("NFD")
    .replace(/[^\p{L}\d]|[ºª]/gu, "");

const wordsOf = (text: string) => text.split(/\s+/).filter(plain);

/** Returns "41, 2º" for "Avda. de la Paz 41, 2º" and the street "Avenida de la Paz". */
export const typedRest = (typed: string, place: Omit<PlaceFound, "position">): string => {
  const [label, town] = [wordsOf(place.label).map(plain), wordsOf(place.detail).map(plain)];
  const name = plain(place.label);
  let lacksNumber = place.kind === "street";
  const isNew = (word: string, before = "") => {
    const own = plain(word);
    if (label.includes(own)) {
      label.splice(label.indexOf(own), 1);
      return false;
    }
    // In "3º centro" the second word is a door, although a district has the same name.
    const isTown = town.includes(own) && own.length > 1 && !/\d\.?[ºª°]$/.test(before);
    if (isTown || /^\d{4,5}-\d{3,4}$/.test(word)) return false;
    if (/\d/.test(own)) return lacksNumber || !/^\d{5}/.test(own);
    // Short forms have some letters of a word, in the same order.
    const isShort = (whole: string) =>
      whole[0] === own[0] &&
      [...whole].reduce((at, letter) => at + Number(own[at] === letter), 0) === own.length;
    return own.length < 2 || !(label.some(isShort) || (own.length > 3 && name.includes(own)));
  };
  const all = typed.replace(/(\p{L}{3}\.?|\bn\.?[º°])(?=\d)/giu, "$1 ").split(/\s+/);
  // Words before the first one of the place's name are a part of their own, such as a floor.
  const first = all.findIndex((word) => plain(word) === label[0]);
  const parts = all
    .map((word, at) => (at === first && at > 0 ? `,${word}` : word))
    .join(" ")
    .split(",");
  const rests = parts.map((part) => {
    const words = wordsOf(part);
    const kept = words.map((word, at) => (isNew(word, words[at - 1]) ? word : ""));
    // Words before the number of the house belong to the street, however they are spelled.
    const number = words.findIndex((word) => /\d/.test(word));
    const isStreet = kept.slice(0, number < 0 ? undefined : number + 1).includes("");
    const start = isStreet || parts.length === 1 ? number : 0;
    const rest = start < 0 ? "" : kept.slice(start).filter(Boolean).join(" ");
    lacksNumber &&= !/^(n\S* |#)?\d+[a-z]?($|[ /-])/i.test(rest);
    return rest;
  });
  // A floor alone must not fill the field that asks for the house number.
  return lacksNumber ? "" : rests.filter(Boolean).join(", ");
};

/** Returns the place's name with all that was typed beyond it. */
export const withTypedRest = (typed: string, place: Omit<PlaceFound, "position">): string => {
  const rest = typedRest(typed, place) || typedRest(typed, { ...place, kind: "address" });
  const isNumber = place.kind === "street" && /^\d+[a-z]?($|[ ,/-])/i.test(rest);
  if (isNumber) return withNumberFirst(place.label, rest) ?? `${place.label} ${rest}`;
  return rest ? `${place.label}, ${rest}` : place.label;
};

const namesOf = (text: string) => wordsOf(text.replaceAll(",", " ")).map(plain);

/** Returns whether the text still names the house that `before` did. A floor may differ. */
export const isSameHouse = (before: string, text: string): boolean => {
  const house = namesOf(/^[^\d]*\d[^,]*/.exec(before)?.[0] ?? before);
  const words = namesOf(text);
  return house.every((word, at) => words[at] === word);
};

/** Returns whether the text has all words of a place's name, or of its street alone. */
export const names = (text: string, label: string, part: "house" | "street"): boolean => {
  const words = namesOf(text);
  const wanted = namesOf(label).filter((word) => part === "house" || !/\d/.test(word));
  return wanted.every((word) => words.includes(word));
};
