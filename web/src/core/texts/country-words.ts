/**
 * Adapts texts to the city's country. Each app imports this file, that of customers in its second
 * script.
 */

import { customs, inMiles } from "../format.ts";
import { reword } from "./speak.ts";

const VAT_ID = /VAT ID|USt-IdNr\.|\bNIF(-IVA)?\b|(N°|N\w+ro) de [IT]VA|partita IVA|btw-nummer/gi;
const VAT = /\b(VAT|[IT]VA|btw|Mehrwertsteuer)\b|MwSt\./g;

/** Replaces the words for VAT and its number in a country that has other ones. */
const withTaxNames = (text: string): string => {
  const { tax_name: tax, tax_number_name: number } = customs.value;
  const named = number ? text.replace(VAT_ID, number) : text;
  const within = tax?.replace(/^.(?=[a-z])/, (it) => it.toLowerCase());
  return tax && within ? named.replace(VAT, (_, __, at) => (at > 0 ? within : tax)) : named;
};

// A text can have a variant for countries with miles, or with the house number first.
reword.value = (lookUp) => (key, count) => {
  const text =
    (inMiles() && lookUp(`${key}_miles`, count)) ||
    (customs.value.number_first && lookUp(`${key}_number_first`, count)) ||
    lookUp(key, count);
  return typeof text === "string" ? withTaxNames(text) : text;
};
