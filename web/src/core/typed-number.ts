/** Reads numbers and amounts that users have typed. */

import { type Amount, decimalsOf, moneyFormat, once, usualDecimals } from "./format.ts";

const signOf = (format: Intl.NumberFormat, wanted: "decimal" | "currency"): string =>
  format.formatToParts(1.5).find(({ type }) => type === wanted)?.value ?? "";

/** Sign before the decimals, by default in the language of the page. */
export const decimalSign = (format = once((tag) => new Intl.NumberFormat(tag), "plain")): string =>
  signOf(format, "decimal");

/**
 * Parses a typed number with at most `digits` decimals into its smallest units: "5,4" and "5.40" with
 * two digits are 540. "1.000" is a thousand where the decimal sign is a comma, and "1,000" where it
 * is a point. `undefined` if the text is no such number.
 */
export const decimalOf = (text: string, digits: number): number | undefined => {
  const typed = text.trim().replace(/[\s'’]/g, " ");
  const [, group, point] = /^[1-9]\d{0,2}([., ])\d{3}(?:\1\d{3})*(?:([.,])\d+)?$/.exec(typed) ?? [];
  const mayBeDecimal = /^\d+[.,]\d+$/.test(typed) && (digits >= 3 || group === decimalSign());
  const plain = group && group !== point && !mayBeDecimal ? typed.replaceAll(group, "") : typed;
  const [, whole, rest = ""] = /^(\d{1,9})(?:[.,](\d+))?$/.exec(plain) ?? [];
  if (whole === undefined || rest.length > digits) return undefined;
  return Number(whole + rest.padEnd(digits, "0"));
};

/**
 * Parses a typed amount as {@link decimalOf} does, also with the sign or code of its currency.
 * `undefined` if it is not an amount.
 */
export const amountOf = (text: string, currency: string): Amount | undefined => {
  const digits = decimalsOf(currency);
  const sign = signOf(moneyFormat(currency, digits), "currency");
  const typed = text.replace(currency, " ").replace(sign, " ").trim();
  // Where people write no decimals, either sign groups thousands.
  const isGrouped = digits < 3 && usualDecimals(currency) === 0 && /^\d+[.,]\d{3}$/.test(typed);
  const amount = decimalOf(isGrouped ? typed.replace(/\D/, " ") : typed, digits);
  return amount === undefined ? undefined : { amount, currency };
};
