/** Opens the rows and menus that hide what a story needs. */

import type { Locator, Page } from "playwright-core";

/** Taps the row or menu with this title, unless it is open. */
export const unfold = async (on: Page | Locator, title: string | RegExp) => {
  const summary = on.locator("summary").filter({ hasText: title }).last();
  await summary.waitFor();
  // A row may open by itself at the moment of the tap, which then closes it.
  while (!(await summary.evaluate((it) => it.closest("details")?.open))) await summary.click();
};

/** Opens every row of the payment page. */
export const unfoldCheckout = async (page: Page) => {
  await page.locator(".pay summary").first().waitFor();
  for (const row of await page.locator(".pay .fold").all())
    while (!(await row.evaluate((it: HTMLDetailsElement) => it.open)))
      await row.locator("summary").click();
};
