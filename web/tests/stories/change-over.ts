/** Opens the customer app again, and waits until it has changed to the worker that was waiting. */

import type { Page } from "playwright-core";
import { eventually } from "../push.ts";

const STUCK_MS = 2_000;

export const reopenAndChangeOver = async (page: Page) => {
  const inspector = await page.context().newCDPSession(page);
  await inspector.send("ServiceWorker.enable");
  let loads = 0;
  page.on("load", () => loads++);
  await page.reload();
  await page.waitForFunction(() => localStorage.getItem("fd.customer.changed"));
  let since = Date.now();
  await eventually(async () => {
    // Chromium changes workers when the old one is idle. If a request has just started that one
    // again, it stays alive for as long as a test is attached to it.
    if (loads < 2 && Date.now() - since > STUCK_MS) {
      await inspector.send("ServiceWorker.stopAllWorkers");
      const ask =
        "navigator.serviceWorker.ready.then((it) => it.waiting?.postMessage('change over'))";
      await page.evaluate(ask).catch(() => undefined);
      since = Date.now();
    }
    return loads >= 2;
  });
};
