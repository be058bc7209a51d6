/** Functions for using a page with the keyboard only. */

import type { Page } from "playwright-core";

/** Maximum number of key presses to reach an element. */
const MOST_STEPS = 150;

/** Name and text of the element with the focus. */
const focused = (page: Page): Promise<string> =>
  page.evaluate(() => {
    const { activeElement } = document;
    // The page, a dialog or a part of them has the focus when its control has gone. They are
    // skipped, because their text includes that of all elements in them.
    const isUsed = activeElement?.matches("a, button, input, select, textarea, [tabindex='0']");
    const here = isUsed ? (activeElement as HTMLInputElement) : undefined;
    const names = [...(here?.labels ?? []), here];
    // biome-ignore lint/performance/useDomNodeTextContent: drawings have titles that nobody sees
    const seen = names.map((one) => one?.innerText ?? "");
    return [here?.getAttribute("aria-label") ?? "", ...seen].join(" ").trim();
  });

/** Presses Tab until an element with this name has the focus. */
export const tabTo = async (page: Page, name: RegExp): Promise<void> => {
  const passed: string[] = [];
  for (let step = 0; step < MOST_STEPS; step++) {
    const now = await focused(page);
    if (name.test(now)) return;
    passed.push(now.replace(/\s+/g, " ").slice(0, 40));
    await page.keyboard.press("Tab");
  }
  throw new Error(`the keyboard does not reach ${name}: ${passed.join(" | ")}`);
};

/** Moves the focus to an element and presses Enter. */
export const press = async (page: Page, name: RegExp): Promise<void> => {
  await tabTo(page, name);
  await page.keyboard.press("Enter");
};
