/** Puts a typed house number before its street, in the countries that write it there. */

import { customs } from "../../core/format.ts";

const HOUSE = /^\d+[a-z]?( ?[¼½¾]|[ -]\d\/\d\b| bis\b| ter\b|[/-]\w+)?(?=$|[ ,])/i;

/** Returns "12 Main St, Apt 3" for "12 Apt 3". `undefined` elsewhere, or without a number. */
export const withNumberFirst = (street: string, rest: string): string | undefined => {
  const number = customs.value.number_first && street && HOUSE.exec(rest)?.[0];
  if (!number) return undefined;
  return `${number} ${street}${rest.slice(number.length).replace(/^ /, ", ")}`;
};
