/** Makes phone numbers easy to read aloud. */

/** Country codes of one or two digits. All others have three. */
const NUMBER = /^\+([17]|2[07]|3[0-469]|4[013-9]|5[1-8]|6[0-6]|8[1246]|9[0-58]|\d{3})(\d+)(?=,|$)/;

/** Groups by country code. Elsewhere area codes vary in length, and wrong groups would mislead. */
const THREES = /\d{3}(?=\d\d)/g;
const GROUPS: Record<string, RegExp> = {
  1: THREES,
  33: /\d(?=(\d\d)+$)/g,
  34: THREES,
  49: /^([34]0|[68]9|1[5-7]\d|[2-9]\d1)/,
  351: THREES,
};

/** Groups the digits: "+351 912 345 678". Any other text stays as it is. */
export const spacedPhone = (text: string): string =>
  text.replace(
    NUMBER,
    (_, country: string, rest: string) =>
      `+${country} ${rest.replace(GROUPS[country] ?? /^$/, "$& ")}`,
  );
