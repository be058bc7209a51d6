/** Makes phone numbers easy to read aloud. */

/** Country codes of one or two digits. All others have three. */
const NUMBER = /^\+([17]|2[07]|3[0-469]|4[013-9]|5[1-8]|6[0-6]|8[1246]|9[0-58]|\d{3})(\d+)$/;

/** Groups the digits: "+351 912 345 678". Any other text stays as it is. */
export const spacedPhone = (text: string): string =>
  text.replace(
    NUMBER,
    (_, country: string, rest: string) => `+${country} ${rest.replace(/\d{3}(?=\d\d)/g, "$& ")}`,
  );
