/** Judges how well typed words fit the names of a page. */

const wordsOf = (text: string) =>
  text
    .toLowerCase()
    .normalize("NFD")
    .replace(/\p{M}|[-’']/gu, "")
    .replaceAll("ß", "ss")
    .split(/[^\p{L}\d]+/u)
    .filter(Boolean);

/** Letters by which a plural or another form may be longer. */
const ENDING = 2;
/** Letters that a part of a word needs in order to count. */
const PART = 4;

/** Returns 1 for forms of one word, less for its start or a part of a compound, and else 0. */
const likeness = (typed: string, word: string): number => {
  const [short, long] = typed.length < word.length ? [typed, word] : [word, typed];
  if (short === long) return 1;
  if (short.length < PART - 1) return 0;
  if (long.startsWith(short) && long.length - short.length <= Math.min(ENDING, short.length - 2))
    return 0.95;
  return short.length >= PART && (long.startsWith(short) || long.endsWith(short)) ? 0.5 : 0;
};

const share = (words: string[], among: string[]) =>
  words.reduce((sum, word) => sum + Math.max(...among.map((it) => likeness(word, it))), 0) /
  words.length;

/** Returns the best of the names with a score from 0 to 1. `undefined` if none fits. */
export const bestName = (typed: string, names: string[]) => {
  const asked = wordsOf(typed);
  if (asked.length === 0) return undefined;
  // A page also counts for having the other typed words among its other names.
  const anywhere = share(asked, names.flatMap(wordsOf));
  const scored = names.map((name) => {
    const words = wordsOf(name);
    const score = words.length > 0 ? 0.75 * share(asked, words) + 0.25 * share(words, asked) : 0;
    return { name, score: 0.7 * score + 0.3 * anywhere };
  });
  return scored.sort((a, b) => b.score - a.score).find(({ score }) => score >= 0.3);
};
