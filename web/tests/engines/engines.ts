/** Opens a browser of any of the three engines. */

import { type Browser, chromium } from "playwright-core";
// Later versions need `emulation.setMediaFeaturesOverride`, which Firefox 153 lacks.
import { firefox } from "playwright-for-firefox";
import { findProgram, launchOptions } from "../browser.ts";
import { openWebKit } from "./webkit.ts";

export const ENGINES = ["chromium", "webkit", "firefox"] as const;
export type Engine = (typeof ENGINES)[number];

/** Playwright switches off most of Firefox's own requests. Without names, the rest go nowhere. */
const NO_TRAFFIC = {
  "network.dns.disabled": true,
  "network.proxy.type": 0,
  "network.trr.mode": 5,
  "network.captive-portal-service.enabled": false,
  "dom.push.connection.enabled": false,
};

/**
 * Opens a browser whose default font has `fontPx`: 32 is text at 200 %. For WebKit the result has
 * only the methods of `webkit.ts`.
 */
export const openEngine = async (engine: Engine, { fontPx = 16 } = {}): Promise<Browser> => {
  if (engine === "webkit") return openWebKit({ fontPx }) as unknown as Browser;
  if (engine === "chromium") {
    const { executablePath, args } = launchOptions(["chromium-headless-shell"]);
    args.push(`--blink-settings=defaultFontSize=${fontPx}`);
    return chromium.launch({ executablePath, args });
  }
  const executablePath = findProgram(["firefox-esr", "firefox"]);
  if (!executablePath) throw new Error("no Firefox on the path: run `cargo xtask peers`");
  const firefoxUserPrefs = {
    ...NO_TRAFFIC,
    "font.size.variable.x-western": fontPx,
    "font.size.variable.x-unicode": fontPx,
    "font.size.variable.ar": fontPx,
    "ui.prefersReducedMotion": 1,
    // Scroll bars take no room, as on a phone.
    "ui.useOverlayScrollbars": 1,
  };
  const options = { channel: "moz-firefox", executablePath, firefoxUserPrefs };
  return (await firefox.launch(options)) as unknown as Browser;
};
