/** Finds the browser for tests: the variable `CHROMIUM`, or a program in `PATH`. */

import { accessSync, constants } from "node:fs";
import { delimiter, join } from "node:path";
import { type Browser, chromium, type Page } from "playwright-core";

const NAMES = ["chromium", "chromium-browser", "google-chrome", "chrome"];

const isProgram = (file: string) => {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
};

/** Path of the first of these programs that is in `PATH`. `undefined` if there is none. */
export const findProgram = (names: string[]): string | undefined => {
  const folders = (process.env.PATH ?? "").split(delimiter);
  return names.flatMap((name) => folders.map((folder) => join(folder, name))).find(isProgram);
};

/** Path of the browser, with a `preferred` name if possible. `undefined` if there is none. */
export const findBrowser = (preferred: string[] = []): string | undefined =>
  process.env.CHROMIUM ?? findProgram([...preferred, ...NAMES]);

/**
 * Test machines have no graphics card and no sound card. Chromium would emulate the first at great
 * cost, and wait for the second.
 */
const WITHOUT_DEVICES = [
  "--disable-gpu",
  "--disable-software-rasterizer",
  "--disable-audio-output",
];

/**
 * Timeout for each step. It is long for busy machines. Tests wait for content and never for a fixed
 * time.
 */
export const PATIENCE_MS = Number(process.env.FD_PATIENCE_MS ?? 120_000);

/** Program and arguments of the browser that `findBrowser` finds. */
export const launchOptions = (preferred: string[] = []) => {
  const executablePath = findBrowser(preferred);
  if (!executablePath) {
    throw new Error("no Chromium on the path: install it, or name it with CHROMIUM=/path/of/it");
  }
  return { executablePath, args: ["--no-sandbox", ...WITHOUT_DEVICES] };
};

export const openBrowser = (preferred: string[] = []): Promise<Browser> =>
  chromium.launch(launchOptions(preferred));

/** Collects the errors in the console of a page. */
export const watch = (page: Page, complaints: string[]) => {
  // People agree to lose unsaved input, unless a story replaces this listener.
  page.on("dialog", (dialog) => void dialog.accept().catch(() => undefined));
  page.on("pageerror", (error) => complaints.push(error.message));
  page.on("console", (line) => {
    // Errors about unreachable nodes are ignored, because some tests stop nodes.
    const isLoss = line.text().startsWith("Failed to load resource");
    // Playwright adds an empty style with this hash for a picture in Firefox.
    const isOwn = line.text().includes("sha256-YjaKGiklmzC6wjXA513HAMmzus8VE61XCOT+SmwNZWA=");
    if (line.type() === "error" && !isLoss && !isOwn) complaints.push(line.text());
  });
};
