/** Opens the built apps from `dist` in a browser, with the same headers as a node. */

import assert from "node:assert/strict";
import { after, type TestContext } from "node:test";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { findBrowser, openBrowser, PATIENCE_MS, watch } from "../browser.ts";
import { distFiles } from "../stand-in/dist.ts";
import type { Files, Part } from "../stand-in/server.ts";
import { standIn } from "../stand-in.ts";

/** Whether these tests are skipped, because there is no browser. In CI this is an error. */
export const skip =
  findBrowser() || process.env.CI === "true" ? false : "there is no Chromium on this machine";

let opened: Promise<Browser> | undefined;
after(async () => (await opened)?.close());

/** Opens a new profile in the browser that all stories share. */
export const newDevice = async (look?: BrowserContextOptions) => {
  // The headless shell of Chromium needs a third less processor time.
  opened ??= openBrowser(["chromium-headless-shell"]);
  const context = await (await opened).newContext({ locale: "en-GB", ...look });
  context.setDefaultTimeout(PATIENCE_MS);
  return context;
};

/** Opens pages of the apps. Errors in the console of a page let the test fail. */
export const openApps = async (
  t: TestContext,
  more: Part[] = [],
  look?: BrowserContextOptions,
  isPaidByStripe = false,
) => {
  let files = distFiles("", isPaidByStripe);
  const current: Files = (path) => files(path);
  const node = await standIn(more, [current]);
  const context = await newDevice(look);
  const complaints: string[] = [];
  t.after(async () => {
    // A route that still waits for the server would fail when its profile is closed. The pages are
    // closed first, so that no request leaves without its route.
    const pages = context.pages();
    await Promise.all(pages.map((page) => page.close()));
    if (pages.length > 0) await context.unrouteAll({ behavior: "ignoreErrors" });
    await context.close();
    await node.close();
    assert.deepEqual(complaints, []);
  });
  const open = async (path: string): Promise<Page> => {
    const page = await context.newPage();
    watch(page, complaints);
    await page.goto(node.url + path);
    return page;
  };
  /** Replaces the apps by a later version, as an upgrade of the node would. */
  const upgrade = () => {
    files = distFiles("later");
  };
  /** Changes the headers of the pages, as a change of the city's way to pay would. */
  const payByStripe = (isOn: boolean) => {
    files = distFiles("", isOn);
  };
  return { node, context, open, upgrade, payByStripe, complaints };
};

/** Logs in with a password, in the dialog that the button "Log in" or the desk has opened. */
export const logIn = async (page: Page, login: string) => {
  const sheet = page.getByRole("dialog");
  if (!page.url().includes("/desk/")) {
    await page.getByRole("button", { name: "Log in" }).click();
    await sheet.getByRole("button", { name: "Use a password" }).click();
  }
  await sheet.getByLabel("Mobile number or e-mail").fill(login);
  await sheet.getByLabel("Password").fill("correct horse battery");
  await sheet.getByLabel("Password").press("Enter");
  await sheet.waitFor({ state: "detached" });
};
