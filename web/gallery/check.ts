/**
 * Checks every page of the gallery: its layout on several screens and in every language, and with
 * axe-core in light, in dark and from right to left. In a city without SMS, mail, push and
 * cards, no page may promise them.
 *
 * `npm run gallery -- Buttons Shell` checks only these pages. With `--pictures` it also saves
 * pictures in `gallery/pictures` for people to review. `--layout` leaves out axe-core. `--webkit`
 * and `--firefox` check the layout in that engine.
 */

import "./clock.ts";
import { mkdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename } from "node:path";
import type { Browser, Page } from "playwright-core";
import { build } from "vite";
import { ENGINES, openEngine } from "../tests/engines/engines.ts";
import type { Files } from "../tests/stand-in/server.ts";
import { standIn } from "../tests/stand-in.ts";
import { DRAWINGS } from "../tools/build/drawings.ts";
import { STOPPED_CLOCK } from "./clock.ts";
import type { GalleryPage } from "./main.tsx";
import { markStyles } from "./own-styles.ts";
import { falsePromises, lackingCity } from "./promises.ts";
import { PHONE, type View, viewsOf } from "./views.ts";

const AXE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"));
const ALL_RULES = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"];
/** Rules that depend on colours or positions. All others read the same elements in each look. */
const SEEN_RULES = [
  "color-contrast",
  "link-in-text-block",
  "scrollable-region-focusable",
  "target-size",
];
const LOOKS = [
  { name: "light", scheme: "light", dir: "ltr", rules: ALL_RULES },
  { name: "dark", scheme: "dark", dir: "ltr", rules: SEEN_RULES },
  { name: "rtl", scheme: "light", dir: "rtl", rules: SEEN_RULES },
] as const;
/** Dark changes only colours, and the direction only positions, so one look can check both. */
const BOTH = { name: "dark rtl", scheme: "dark", dir: "rtl", rules: SEEN_RULES } as const;
type Look = (typeof LOOKS)[number] | typeof BOTH;
const PATIENCE_MS = 120_000;
/** Number of pages that are checked at the same time. */
const AT_ONCE = 2;

type Globals = {
  axe: typeof import("axe-core");
  gallery: GalleryPage[];
  settled: () => unknown;
  layoutProblems: (view: View) => Promise<string[]>;
};

const asked = process.argv.slice(2);
const wanted = asked.filter((word) => !word.startsWith("--"));
const hasPictures = asked.includes("--pictures");
const needed = hasPictures ? LOOKS : [LOOKS[0], BOTH];
const engine = ENGINES.find((one) => asked.includes(`--${one}`)) ?? "chromium";
const looks = asked.includes("--layout") || engine !== "chromium" ? [] : needed;
await build({ mode: "gallery", logLevel: "warn", plugins: [markStyles] });
const TYPES: Record<string, string> = { js: "text/javascript", css: "text/css" };
/** Starts each page with empty storage, and draws as a phone does, also what is out of view. */
const FRESH = `<style>html { scrollbar-width: none } tr { content-visibility: visible !important }</style>
  <script>${STOPPED_CLOCK} localStorage.clear(); sessionStorage.clear();
  indexedDB.open = ((open, id) => (name, version) => open(name + id, version))(
    indexedDB.open.bind(indexedDB), Math.random())</script>`;
/** Painting takes much time, and changes neither sizes nor what takes a tap. */
const UNPAINTED = `document.head.insertAdjacentHTML("beforeend",
  "<style>html, dialog, ::backdrop { opacity: 0 !important }</style>")`;
const HTML = readFileSync("gallery/index.html", "utf8")
  .replace("/gallery/main.tsx", "/gallery.js")
  .replace("</head>", '<link rel="stylesheet" href="/gallery.css"></head>')
  .replace("</head>", `${FRESH}</head>`)
  .replace("</head>", looks.length > 0 ? '<script src="/axe.js"></script></head>' : "</head>");
/** Paths that the fake server answers for whole screens. */
const NODE = /^\/(v1|img|map)\//;
const files: Files = (path) => {
  if (NODE.test(path)) return undefined;
  const drawing = DRAWINGS.get(basename(path));
  if (drawing) {
    const headers = { "Content-Type": "image/svg+xml", "Cache-Control": "max-age=600" };
    return { body: readFileSync(drawing), headers };
  }
  const [, name, type] = /^\/(axe|gallery(?:-[\w-]+)?)\.(js|css)$/.exec(path) ?? [];
  if (!type) return { body: HTML, headers: { "Content-Type": "text/html" } };
  const headers = {
    "Content-Type": `${TYPES[type]}; charset=utf-8`,
    "Cache-Control": "max-age=600",
  };
  return { body: name === "axe" ? AXE : readFileSync(`gallery/built${path}`), headers };
};
const server = await standIn([], [files]);
const lacking = await standIn([lackingCity()], [files]);
/** Each tab has its own browser, because Firefox gives the focus to only one of its windows. */
const browsers = await Promise.all(Array.from({ length: AT_ONCE }, () => openEngine(engine)));

/** Changes the look of the open page, and returns what axe-core finds. */
const findings = async (page: Page, look: Look): Promise<string[]> => {
  const violations = await page.evaluate(async ({ scheme, dir, rules }) => {
    const { axe, settled } = window as unknown as Globals;
    document.documentElement.dir = dir;
    document.documentElement.dataset.scheme = scheme;
    await settled();
    return (await axe.run({ runOnly: [...rules], resultTypes: ["violations"] })).violations;
  }, look);
  return violations.flatMap(({ id, help, nodes: all }) => {
    // WCAG sets no minimum size for pins on a map, because their position matters.
    const nodes = all.filter(({ html }) => id !== "target-size" || !html.includes('class="sign'));
    const [first] = nodes;
    if (!first) return [];
    const where = `${first.target} ${first.any[0]?.message ?? ""}`;
    return `${look.name}: ${id}: ${help} (${nodes.length}) ${where}`;
  });
};

const picture = async (page: Page, ...words: string[]) => {
  const name = [...words, engine].join(" ").toLowerCase().replace(/\W+/g, "-");
  if (hasPictures) await page.screenshot({ path: `gallery/pictures/${name}.png`, fullPage: true });
};

const open = async (page: Page, query = "", { url } = server) => {
  await page.goto(`${url}/gallery/${query}`);
  await page.evaluate(async () => {
    // WebKit can report the end of loading before it has run the page's module.
    for (let waits = 0; waits < 3_000 && !("settled" in window); waits++) {
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
    await (window as unknown as Globals).settled();
  });
};

const check = async (page: Page, { name, size = PHONE }: GalleryPage): Promise<string[]> => {
  await page.setViewportSize(size);
  await open(page, `?page=${encodeURIComponent(name)}`);
  const found: string[] = [];
  for (const look of looks) {
    // Maps take their colours from the setting of the device.
    if (hasPictures) await page.emulateMedia({ colorScheme: look.scheme });
    found.push(...(await findings(page, look)));
    await picture(page, name, look.name);
  }
  if (!hasPictures) await page.evaluate(UNPAINTED);
  for (const view of viewsOf(size)) {
    await page.setViewportSize({ width: view.width, height: view.height });
    found.push(
      ...(await page.evaluate((it) => (window as unknown as Globals).layoutProblems(it), view)),
    );
    await picture(page, name, view.name);
  }
  if (looks.length > 0) {
    await open(page, `?page=${encodeURIComponent(name)}&city`, lacking);
    found.push(...(await falsePromises(page, name)));
  }
  return found;
};

const openTab = async (browser: Browser): Promise<Page> => {
  const page = await browser.newPage({ reducedMotion: "reduce" });
  page.setDefaultTimeout(PATIENCE_MS);
  return page;
};

/** Checks pages of the list in one tab until none is left. Returns the number of problems. */
const checkFrom = async (waiting: GalleryPage[], page: Page): Promise<number> => {
  const errors: string[] = [];
  page.on("pageerror", (error) => errors.push(error.message));
  let count = 0;
  for (let one = waiting.shift(); one; one = waiting.shift()) {
    const problems = [...(await check(page, one)), ...errors.splice(0)];
    count += problems.length;
    for (const problem of problems) process.stdout.write(`${one.name}, ${problem}\n`);
  }
  return count;
};

try {
  if (hasPictures) mkdirSync("gallery/pictures", { recursive: true });
  const tabs = await Promise.all(browsers.map(openTab));
  const first = tabs[0] as Page;
  await open(first);
  const all = await first.evaluate(() => (window as unknown as Globals).gallery);
  const pages = all.filter(
    ({ name }) => wanted.length === 0 || wanted.some((word) => name.startsWith(word)),
  );
  const waiting = [...pages];
  const counts = await Promise.all(tabs.map((tab) => checkFrom(waiting, tab)));
  const problems = counts.reduce((sum, count) => sum + count);
  process.stdout.write(`${pages.length} pages in ${engine}: ${problems} problems\n`);
  process.exitCode = problems > 0 || pages.length === 0 ? 1 : 0;
} finally {
  await Promise.all(browsers.map((browser) => browser.close()));
  await Promise.all([server.close(), lacking.close()]);
}
