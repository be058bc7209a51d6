/** Finds faults of the open page's layout that need no eye. It runs in the page, in any engine. */

import { chooseLanguage, LANGUAGES } from "../src/core/language.ts";
import { imitate, type View } from "./views.ts";

/** Pixels by which something may pass an edge, because of rounding. */
const SLACK_PX = 1.5;
/** Share of the font's size by which letters may be higher than their line. */
const SLACK_EM = 0.35;
/** Share of a phone's width from which a line may break a word that is too long for it. */
const WIDE_LINE = 0.6;
/** Words of a language. Ids, codes, addresses and words too long for any phone may break anywhere. */
const WORDS = /(?<![^\s(“„«’'-])\p{Script=Latin}{4,30}(?=[.,:;!?)”“»…]*(?:\s|$)|-)/gu;
const CONTROLS = "a[href], button, input, select, textarea, summary";
const TYPED = "textarea, input:not([type=radio], [type=checkbox], [type=file])";
/** Elements for screen readers alone, and drawings and maps, which go on beyond their frame. */
const UNSEEN = ".heard, svg, .map .ground";

type Edges = Record<"top" | "right" | "bottom" | "left", number>;

const nameOf = (element: Element | null): string =>
  element ? [element.localName, ...element.classList].join(".") : "";
const placeOf = (element: Element) => `${nameOf(element.parentElement)} > ${nameOf(element)}`;
const quoted = (node: Node) => `"${node.textContent?.trim().slice(0, 40)}"`;
const all = (selector: string, within: ParentNode = document) =>
  [...within.querySelectorAll<HTMLElement>(selector)].filter((it) => it.checkVisibility());

/** Part of the window that no notch, home bar or keyboard takes. */
const screenOf = ({ insets: [top = 0, right = 0, bottom = 0, left = 0] = [], keyboard }: View) => ({
  top,
  left,
  right: innerWidth - right,
  bottom: innerHeight - (keyboard ?? bottom),
});

/**
 * Names the box whose edge something passes. Text must stay within every box around it, and a
 * control within those that clip. What scrolls or is shortened on purpose counts as its box.
 */
const passedBy = (rect: Edges, parent: Element, isText: boolean, screen: Edges) => {
  let { top, right, bottom, left } = rect;
  let isHeld = isText;
  const em = Number.parseFloat(getComputedStyle(parent).fontSize);
  const slack = isText ? SLACK_EM * em : SLACK_PX;
  const isWider = (it: Edges) => left < it.left - SLACK_PX || right > it.right + SLACK_PX;
  const isHigher = (it: Edges) => top < it.top - slack || bottom > it.bottom + slack;
  for (let box: Element | null = parent; box; box = box.parentElement) {
    const style = getComputedStyle(box);
    const { display, overflowX, overflowY, position } = style;
    if (display === "inline" || display === "contents") continue;
    const edges = box.getBoundingClientRect();
    // Dialogs and side menus scroll down. Only rows and tables are meant to scroll sideways.
    const isStrip =
      /auto|scroll/.test(overflowX) &&
      ((display === "flex" && style.flexDirection === "row" && style.flexWrap === "nowrap") ||
        parent.closest("table, pre"));
    const isShortened = style.textOverflow === "ellipsis" && edges.width > 2 * em;
    if (isShortened) ({ left, right } = edges);
    if (isStrip) left = right = edges.left + edges.width / 2;
    if (/auto|scroll/.test(overflowY) || Number(style.webkitLineClamp) > 0) {
      top = Math.min(Math.max(top, edges.top), edges.bottom);
      bottom = top;
    }
    if ((isHeld || overflowX !== "visible") && isWider(edges)) return placeOf(box);
    if ((isHeld || overflowY !== "visible") && isHigher(edges)) return placeOf(box);
    if (position === "absolute") isHeld = false;
    if (position === "fixed") break;
  }
  return isWider(screen) ? `the screen, in ${placeOf(parent)}` : undefined;
};

const brokenWord = (text: Text, range: Range): string | undefined =>
  [...text.data.matchAll(WORDS)].find(({ 0: word, index }) => {
    range.setStart(text, index);
    range.setEnd(text, index + word.length);
    const lines = [...range.getClientRects()].filter(({ width }) => width > 0);
    return new Set(lines.map(({ top }) => top)).size > 1;
  })?.[0];

function* textProblems(view: View) {
  const range = document.createRange();
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  let isBlank = true;
  while (texts.nextNode()) {
    const text = texts.currentNode as Text;
    const parent = text.parentElement;
    if (!parent || !text.data.trim() || parent.closest(UNSEEN)) continue;
    // On a phone, the head of a table is for screen readers alone.
    if (parent.closest("thead")?.clientWidth === 1) continue;
    range.selectNodeContents(text);
    const lines = range.getClientRects().length;
    if (lines === 0 || !parent.checkVisibility()) continue;
    if (parent.closest("main, dialog")) isBlank = false;
    const rect = range.getBoundingClientRect();
    const box = passedBy(rect, parent, true, screenOf(view));
    const mayBreak = view.name !== "own size" && rect.width > WIDE_LINE * Math.min(innerWidth, 390);
    const word = !box && lines > 1 && !mayBreak && brokenWord(text, range);
    if (box) yield `${quoted(text)} does not fit into ${box}`;
    if (word) yield `"${word}" is broken in ${placeOf(parent)}`;
  }
  if (isBlank) yield "the page is blank";
}

function* boxProblems(view: View) {
  const { scrollWidth, clientWidth } = document.documentElement;
  if (scrollWidth > clientWidth) yield `the page is ${scrollWidth - clientWidth} px too wide`;
  if (document.querySelector(".crashed")) yield "the page shows only the notice of an error";
  for (const control of all(`:is(${CONTROLS}):not(:is(${UNSEEN}) *, .skip)`)) {
    const box = passedBy(control.getBoundingClientRect(), control, false, screenOf(view));
    if (box) yield `${nameOf(control)} ${quoted(control)} is cut off by ${box}`;
  }
  for (const over of all("body *:not(dialog)")) {
    if (getComputedStyle(over).position !== "fixed") continue;
    const { width, height } = over.getBoundingClientRect();
    if (width * height > (innerWidth * innerHeight) / 2) yield `${nameOf(over)} covers the screen`;
  }
  for (const field of all("input:is([type=date], [type=time]):not(:focus)")) {
    const isSeen = getComputedStyle(field).webkitTextFillColor !== "rgba(0, 0, 0, 0)";
    const isEmpty = (field as HTMLInputElement).value === "";
    // WebKit fills an empty field with the date of today.
    if (isSeen === isEmpty) yield `${placeOf(field)} ${isEmpty ? "looks filled" : "looks empty"}`;
  }
}

/** Names what takes a tap on the middle of a control. */
const coverOf = (control: HTMLElement, screen: Edges): string | undefined => {
  const shown = control.closest("label") ?? control;
  const { left, top, width, height } = shown.getClientRects()[0] ?? new DOMRect();
  const [x, y] = [left + width / 2, top + height / 2];
  const isOnScreen = x > screen.left && x < screen.right && y > screen.top && y < screen.bottom;
  const hit = isOnScreen ? document.elementFromPoint(x, y) : null;
  if (!hit) return "the edge of the screen";
  return shown.contains(hit) ? undefined : placeOf(hit);
};

/** Moves each control to the upper and the lower edge, where bars are, and gives it the focus. */
function* focusProblems(view: View) {
  const dialog = all("dialog:modal").at(-1);
  const mains = dialog ? all(".button.main", dialog) : [];
  dialog?.querySelector(".inside")?.scrollTo(0, 0);
  const hidden = mains.length === 1 && mains[0] && coverOf(mains[0], screenOf(view));
  if (hidden) yield `the dialog's main button is covered by ${hidden}`;
  for (const control of all(`:is(${CONTROLS}):not(:disabled, :is(${UNSEEN}) *)`, dialog)) {
    for (const block of ["start", "end"] as const) {
      control.scrollIntoView({ block, inline: "center" });
      control.focus();
      const cover = control.isConnected && coverOf(control, screenOf(view));
      if (cover) yield `focused ${placeOf(control)} ${quoted(control)} is covered by ${cover}`;
      control.blur();
    }
  }
  scrollTo(0, 0);
}

/** Waits until the page has reacted to new sizes, and ends its animations. */
const drawn = async () => {
  await new Promise(requestAnimationFrame);
  await new Promise((resolve) => setTimeout(resolve));
  for (const animation of document.getAnimations()) animation.cancel();
};

/** Returns what is cut off or too wide on the page as it is. */
export const overflows = (view: View): string[] => [...textProblems(view), ...boxProblems(view)];

/** Returns one example of each problem, with its language. The window has the view's size. */
export const layoutProblems = async (view: View): Promise<string[]> => {
  if (view.keyboard && all(`dialog :is(${TYPED})`).length === 0) return [];
  imitate(view);
  const found = new Map<string, string>();
  for (const language of view.translates ? LANGUAGES.toReversed() : LANGUAGES.slice(0, 1)) {
    chooseLanguage(language);
    await drawn();
    const problems = overflows(view);
    if (language === "en" && !view.isRtl) problems.push(...focusProblems(view));
    for (const problem of problems) {
      found.set(problem.replace(/".*"|\d+/gs, ""), `${view.name}, ${language}: ${problem}`);
    }
  }
  return [...found.values()];
};
