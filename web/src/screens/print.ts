/**
 * Prints with the browser. This is the only file that calls `print`.
 *
 * Browsers choose the moment themselves. WebKit waits until no request is open, and phones draw the
 * page again when their dialog changes. So the paper stays in the page, where it hides everything
 * else from the printer, until it was printed and somebody uses the page again.
 */

import { type ComponentChild, render } from "preact";
import { pauseStreams } from "../core/api/follow.ts";
import "./print.css";

/** Time in which printing must begin. Live events wait meanwhile. */
const BEGIN_MS = 5_000;
const MM_PER_PX = 25.4 / 96;

type Printing = {
  /** Width of a paper roll. The page is then as long as its content. */
  roll_mm?: number;
  /** Called when the browser has printed. This can be after `printPaper` has returned `false`. */
  onPrinted?: () => void;
};

let removePaper: (() => void) | undefined;

/** Replaces the paper in the page. Returns a signal that ends when the paper is removed. */
const layPaper = (content: ComponentChild, roll_mm?: number): AbortSignal => {
  removePaper?.();
  const draft = document.createElement("div");
  render(content, draft);
  const paper = document.body.appendChild(draft.cloneNode(true) as HTMLElement);
  render(null, draft);
  const page = new CSSStyleSheet();
  if (roll_mm) {
    // Browsers would turn a page sideways that is wider than long.
    const height_mm = Math.max(Math.ceil(paper.offsetHeight * MM_PER_PX), roll_mm) + 1;
    page.replaceSync(`@page { size: ${roll_mm}mm ${height_mm}mm; margin: 0 }`);
  }
  paper.className = "printout";
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, page];
  const removed = new AbortController();
  removePaper = () => {
    removed.abort();
    paper.remove();
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((sheet) => sheet !== page);
  };
  return removed.signal;
};

/**
 * Prints `content` and nothing else. Returns whether the browser has reported that it printed.
 * Browsers report this also if the printer is off, and most do if their dialog was cancelled.
 */
export const printPaper = (content: ComponentChild, how: Printing = {}): Promise<boolean> =>
  new Promise((resolve) => {
    const signal = layPaper(content, how.roll_mm);
    const on = (type: string, listener: () => void) =>
      window.addEventListener(type, listener, { signal, once: true, capture: true });
    const onUse = (listener: () => void) =>
      ["pointerdown", "keydown"].map((it) => on(it, listener));
    let hasBegun = false;
    let resume: (() => void) | undefined;
    const end = (isPrinted: boolean) => {
      resume?.();
      resolve(isPrinted);
    };
    signal.addEventListener("abort", () => end(false));
    on("beforeprint", () => {
      hasBegun = true;
      resume?.();
      // A dialog may stay open for long. It is closed when somebody can use the page.
      onUse(() => end(false));
    });
    on("afterprint", () => {
      onUse(() => removePaper?.());
      how.onPrinted?.();
      end(true);
    });
    window.print();
    if (hasBegun) return;
    resume = pauseStreams();
    setTimeout(() => hasBegun || end(false), BEGIN_MS);
  });
