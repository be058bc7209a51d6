/** Finds typing errors in an IBAN, so that a page can explain them in the user's language. */

/** Lengths in the countries of SEPA. The server judges all others. */
const LENGTHS = new Map(
  Object.entries({
    15: "NO",
    16: "BE",
    18: "DK FI NL",
    19: "MK SI",
    20: "AT EE LT LU",
    21: "CH HR LI LV",
    22: "BG DE GB IE ME RS VA",
    23: "GI",
    24: "AD CZ ES MD RO SE SK",
    25: "PT",
    26: "IS",
    27: "FR GR IT MC SM",
    28: "AL CY HU PL",
    31: "MT",
  }).flatMap(([length, countries]) => countries.split(" ").map((it) => [it, Number(length)])),
);

export type IbanFault =
  | { fault: "shape" | "check" }
  | { fault: "length"; country: string; wanted: number; typed: number };

/** Removes spaces and dashes and writes capital letters, as in an IBAN or BIC for programs. */
export const compact = (text: string): string =>
  text.replace(/[\s\p{Cf}\p{Pd}]/gu, "").toUpperCase();

/** Returns the first error in a typed IBAN. `undefined` if there is none. */
export const ibanFault = (text: string): IbanFault | undefined => {
  // Copied text often begins with the word.
  const iban = compact(text).replace(/^IBAN:?/, "");
  if (!/^[A-Z]{2}\d\d[A-Z\d]*$/.test(iban)) return { fault: "shape" };
  const country = iban.slice(0, 2);
  const wanted = LENGTHS.get(country) ?? iban.length;
  if (wanted !== iban.length) return { fault: "length", country, wanted, typed: iban.length };
  const digits = [...iban.slice(4), ...iban.slice(0, 4)].map((it) => Number.parseInt(it, 36));
  return BigInt(digits.join("")) % 97n === 1n ? undefined : { fault: "check" };
};
