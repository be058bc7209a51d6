/** Converts amounts that users enter, such as "12,50" in languages with a decimal comma. */

import { type Amount, decimalsOf } from "../../core/format.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { amountOf, decimalSign } from "../../core/typed-number.ts";
import { city } from "../../screens/city.ts";

/** Highest amount that the city accepts, in the smallest unit of the currency. */
export const AMOUNT_MOST = 100_000_000;

export const currency = (): string => city().value?.currency ?? "EUR";

export const typed = (amount: number): string => {
  const decimals = decimalsOf(currency());
  return (amount / 10 ** decimals).toFixed(decimals).replace(".", decimalSign());
};

/** Parses an amount in the smallest unit of the currency. `undefined` if it is invalid. */
export const read = (text: string): number | undefined => {
  const amount: Amount | undefined = amountOf(text, currency());
  return amount && amount.amount <= AMOUNT_MOST ? amount.amount : undefined;
};

/** Reason why a text is no price. `undefined` if it is one. */
export const priceFault = (text: string): string | undefined =>
  read(text) === undefined ? m("price_wrong", { example: typed(1250) }) : undefined;
