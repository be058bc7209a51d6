/** Keeps the part of a typed address that the chosen result lacks: a floor, or a house number. */

import type { PlaceFound } from "../../core/schema.ts";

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
  const isNew = (word: string) => {
    const own = plain(word);
    if (label.includes(own)) {
      label.splice(label.indexOf(own), 1);
      return false;
    }
    if ((town.includes(own) && own.length > 1) || /^\d{4,5}-\d{3,4}$/.test(word)) return false;
    if (/\d/.test(own)) return lacksNumber || !/^\d{5}/.test(own);
    // Short forms have some letters of a word, in the same order.
    const isShort = (whole: string) =>
      whole[0] === own[0] &&
      [...whole].reduce((at, letter) => at + Number(own[at] === letter), 0) === own.length;
    return own.length < 2 || !(label.some(isShort) || (own.length > 3 && name.includes(own)));
  };
  const parts = typed.replace(/(\p{L}{3}\.?|\bn\.?[º°])(?=\d)/giu, "$1 ").split(",");
  const rests = parts.map((part) => {
    const words = wordsOf(part);
    const kept = words.map((word) => (isNew(word) ? word : ""));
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
