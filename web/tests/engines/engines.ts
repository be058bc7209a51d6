/** Opens a browser of any of the three engines. */

import { writeFileSync } from "node:fs";
import { type Browser, chromium } from "playwright-core";
// Later versions need `emulation.setMediaFeaturesOverride`, which Firefox 153 lacks.
import { firefox } from "playwright-for-firefox";
import { findProgram, launchOptions } from "../browser.ts";
import { openScreen } from "./screen.ts";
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

const firefoxPrinting = (folder: string) => ({
  "print.always_print_silent": true,
  print_printer: "Mozilla Save to PDF",
  "print.printer_Mozilla_Save_to_PDF.print_to_file": true,
  "print.printer_Mozilla_Save_to_PDF.print_to_filename": `${folder}/firefox.pdf`,
});

/** Chromium prints only with a window. Without a printer it saves into the folder for documents. */
const printingChromium = async (folder: string, more: string[]) => {
  const { executablePath, args } = launchOptions();
  const places = ["DOCUMENTS", "DOWNLOAD"].map((name) => `XDG_${name}_DIR="${folder}"\n`);
  writeFileSync(`${folder}/user-dirs.dirs`, places.join(""));
  const screen = await openScreen();
  const env = { ...screen.env, XDG_CONFIG_HOME: folder };
  args.push(...more, "--kiosk-printing");
  const browser = chromium.launch({ executablePath, args, env, headless: false });
  browser.then((open) => open.on("disconnected", screen.close), screen.close);
  return browser;
};

export type EngineOptions = {
  /** Size of the default font: 32 is text at 200 %. */
  fontPx?: number;
  /** Folder into which the browser prints PDF files, without a dialog. */
  prints?: string;
};

/** Opens a browser. For WebKit the result has only the methods of `webkit.ts`. */
export const openEngine = async (
  engine: Engine,
  { fontPx = 16, prints }: EngineOptions = {},
): Promise<Browser> => {
  if (engine === "webkit") return openWebKit({ fontPx, prints }) as unknown as Browser;
  if (engine === "chromium") {
    const font = `--blink-settings=defaultFontSize=${fontPx}`;
    if (prints) return printingChromium(prints, [font]);
    const { executablePath, args } = launchOptions(["chromium-headless-shell"]);
    return chromium.launch({ executablePath, args: [...args, font] });
  }
  const executablePath = findProgram(["firefox-esr", "firefox"]);
  if (!executablePath) throw new Error("no Firefox on the path: run `cargo xtask peers`");
  const firefoxUserPrefs = {
    ...NO_TRAFFIC,
    ...(prints && firefoxPrinting(prints)),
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
