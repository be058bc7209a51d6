/** A made-up language from right to left, in which every Latin letter is an Arabic one. */

const LETTERS = "ابتثجحخدذرزسشصضطظعغفقكلمنه";
export const TAG = "ar";
const HEADER = [
  "Content-Type: text/plain; charset=UTF-8",
  `Language: ${TAG}`,
  "Plural-Forms: nplurals=6; plural=n==0 ? 0 : n==1 ? 1 : n==2 ? 2 : n%100>=3 && n%100<=10 ? 3 : n%100>=11 ? 4 : 5;",
];

/** Translates a text. Its placeholders and the escapes of a PO file stay. */
export const pseudo = (text: string): string =>
  text.replace(/\{\w+\}|\\.|\p{Script=Latin}/gu, (found) =>
    found.length > 1 ? found : LETTERS.charAt((found.toLowerCase().charCodeAt(0) - 97) % 26),
  );

/** Translates every entry of a template. */
export const translated = (template: string): string => {
  const entries = template.replaceAll('"\n"', "").split("\n\n");
  const done = entries.map((entry) => {
    const read = (word: string) => new RegExp(`^${word} (".*")$`, "m").exec(entry)?.[1];
    const [one, many] = [read("msgid"), read("msgid_plural")];
    if (!one) return entry;
    const head = entry.replace(/^(msgstr|#, fuzzy).*\n?/gm, "").trim();
    if (one === '""') return `${head}\nmsgstr "${HEADER.map((line) => `${line}\\n`).join("")}"`;
    if (!many) return `${head}\nmsgstr ${pseudo(one)}`;
    const forms = [many, one, many, many, many, many];
    return [head, ...forms.map((form, at) => `msgstr[${at}] ${pseudo(form)}`)].join("\n");
  });
  return `${done.join("\n\n")}\n`;
};
