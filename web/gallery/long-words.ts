/** Finds text that does not fit, in every language, without loading the page again. */

import { chooseLanguage, LANGUAGES } from "../src/core/language.ts";

/** Pixels by which text may pass an edge, because of rounding. */
const SLACK_PX = 1.5;
/** Words of a language. Ids, codes, addresses and words too long for any phone may break anywhere. */
const WORDS = /(?<![^\s(“„«’'-])\p{Script=Latin}{4,30}(?=[.,:;!?)”“»…]*(?:\s|$)|-)/gu;

const brokenWord = (text: Text, range: Range): string | undefined =>
  [...text.data.matchAll(WORDS)].find(({ 0: word, index }) => {
    range.setStart(text, index);
    range.setEnd(text, index + word.length);
    const lines = [...range.getClientRects()].filter(({ width }) => width > 0);
    return new Set(lines.map(({ top }) => top)).size > 1;
  })?.[0];

/** Returns the element whose side the text passes, unless it is made to scroll or shorten it. */
const passedBy = ({ left, right }: DOMRect, parent: Element): Element | undefined => {
  for (let box: Element | null = parent; box; box = box.parentElement) {
    const { display, overflowX, overflowY, textOverflow, position } = getComputedStyle(box);
    if (display === "inline" || display === "contents") continue;
    // Dialogs and side menus scroll down. Only rows and tables are meant to scroll sideways.
    const isRow = display === "flex" || parent.closest("table, pre") || overflowY === "hidden";
    if (textOverflow === "ellipsis" || (isRow && /auto|scroll/.test(overflowX))) break;
    const edges = box.getBoundingClientRect();
    if (left < edges.left - SLACK_PX || right > edges.right + SLACK_PX) return box;
    if (position === "absolute" || position === "fixed") break;
  }
  return undefined;
};

const nameOf = (element: Element | null): string =>
  element ? [element.localName, ...element.classList].join(".") : "";
const placeOf = (element: Element) => `${nameOf(element.parentElement)} > ${nameOf(element)}`;

const problemOf = (text: Text, range: Range): string | undefined => {
  const parent = text.parentElement;
  if (!parent || !text.data.trim() || parent.closest(".heard, svg, .map")) return undefined;
  // On a phone, the head of a table is for screen readers alone.
  if (parent.closest("thead")?.clientWidth === 1) return undefined;
  range.selectNodeContents(text);
  const lines = range.getClientRects().length;
  if (lines === 0 || !parent.checkVisibility()) return undefined;
  const box = passedBy(range.getBoundingClientRect(), parent);
  if (box) return `"${text.data.slice(0, 40)}" does not fit into ${placeOf(box)}`;
  const word = lines > 1 && brokenWord(text, range);
  return word ? `"${word}" is broken in ${placeOf(parent)}` : undefined;
};

/** Returns each problem once, with the first language that has it. Ends in English. */
export const longWords = async (): Promise<string[]> => {
  const found = new Map<string, string>();
  const range = document.createRange();
  for (const language of LANGUAGES.toReversed()) {
    chooseLanguage(language);
    await new Promise((resolve) => setTimeout(resolve));
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const problem = problemOf(texts.currentNode as Text, range);
      if (problem && !found.has(problem)) found.set(problem, language);
    }
    const { scrollWidth, clientWidth } = document.documentElement;
    if (scrollWidth > clientWidth) found.set("the page scrolls sideways", language);
  }
  return [...found].map(([problem, language]) => `${language}: ${problem}`);
};
