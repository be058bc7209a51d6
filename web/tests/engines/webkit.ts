/**
 * Drives WebKitGTK, with the part of Playwright's interface that our tests use. Playwright itself
 * drives only its own build of WebKit. Each page has its own window, screen and storage, and gets
 * clicks and keys from the X server.
 */

import { execFile, spawn } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { setTimeout as pause } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import type { BrowserContextOptions, Geolocation, ViewportSize } from "playwright-core";
import { PATIENCE_MS } from "../browser.ts";
import { Locator } from "./locator.ts";
import { openScreen } from "./screen.ts";

const WINDOW = fileURLToPath(new URL("webkit-window.py", import.meta.url));
const POLL_MS = 50;
/** Names of the X server for the keys that Playwright names differently. */
const KEYS: Record<string, string> = { Enter: "Return", Backspace: "BackSpace", Space: "space" };
/** Reports the end of each click and key press, so that a test goes on after the page has it. */
const REPORT_INPUT = `
  for (const type of ["pointerup", "keyup"]) addEventListener(type, ({ key }) => {
    if (!/^(Shift|Control|Alt)$/.test(key)) webkit.messageHandlers.input.postMessage(0);
  }, true);`;

type Options = BrowserContextOptions & { fontPx: number; prints?: string };
type Script = string | ((value: never) => unknown);

const callOf = (script: Script, value?: unknown) =>
  typeof script === "string" ? script : `(${script})(${JSON.stringify(value)})`;

/** Device with one page. It stands for both Playwright's `BrowserContext` and its `Page`. */
export class WebKitPage extends EventEmitter {
  readonly #folder = mkdtempSync(join(tmpdir(), "fd-webkit-"));
  readonly #window;
  readonly #screen;
  readonly #options;
  readonly #ended = new AbortController();
  #commands = 0;
  #isLoading = false;
  #timeoutMs = PATIENCE_MS;
  #url = "about:blank";

  constructor(screen: Awaited<ReturnType<typeof openScreen>>, options: Options) {
    super();
    const all = { viewport: { width: 1280, height: 720 }, ...options, folder: this.#folder };
    const env = { ...screen.env, NO_AT_BRIDGE: "1", GTK_PRINT_BACKENDS: "file" };
    this.#screen = screen;
    this.#options = options;
    this.#window = spawn(WINDOW, [JSON.stringify(all)], {
      env,
      stdio: ["pipe", "pipe", "pipe", "pipe"],
    });
    const { stdin, stderr, stdio } = this.#window;
    let log = "";
    stdin.on("error", () => undefined);
    for (const end of ["exit", "error"]) {
      this.#window.on(end, (why) => {
        this.#ended.abort(new Error(`WebKit has ended (${why}): ${log}`));
        screen.close();
      });
    }
    createInterface(stdio[3] as Readable).on("line", (line) => {
      const message = JSON.parse(line);
      this.emit(message.event ?? `answer ${message.id}`, message);
    });
    this.on(
      "fetch",
      ({ value }) => /^http/.test(value) && this.emit("request", { url: () => value }),
    );
    createInterface(stderr).on("line", (line) => {
      log += `\n${line}`;
      const [, source, text] = /CONSOLE (\w+ )?ERROR:? (.*)/.exec(line) ?? [];
      // Unlike Safari, WebKitGTK is built without manifests.
      if (text === "Unrecognized Content-Security-Policy directive 'manifest-src'.") return;
      // WebKit logs this for each request that is cancelled because its page is left.
      if (this.#isLoading && text?.endsWith(" due to access control checks.")) return;
      if (source === "JS ") this.emit("pageerror", new Error(text));
      else if (text) this.emit("console", { type: () => "error", text: () => text });
    });
  }

  /** Waits for an event of the window. Fails if the window ends or the time is over. */
  async #next(event: string, what = event) {
    const late = new AbortController();
    const timer = setTimeout(() => late.abort(new Error(`timeout: ${what}`)), this.#timeoutMs);
    const signal = AbortSignal.any([this.#ended.signal, late.signal]);
    try {
      return (await once(this, event, { signal }))[0];
    } catch {
      throw signal.reason;
    } finally {
      clearTimeout(timer);
    }
  }

  async #ask(name: string, ...values: unknown[]) {
    const id = ++this.#commands;
    this.#window.stdin.write(`${JSON.stringify([id, name, values])}\n`);
    const { value, error } = await this.#next(`answer ${id}`, `${name} ${values}`);
    if (error) throw new Error(error);
    return value;
  }

  async #load(command: string, ...values: string[]) {
    let failure: string | undefined;
    const note = ({ value }: { value: string }) => (failure = value);
    this.on("load-failed", note);
    this.#isLoading = true;
    await Promise.all([this.#next("load-finished"), this.#ask(command, ...values)]);
    this.#isLoading = false;
    this.off("load-failed", note);
    if (failure) throw new Error(`${command} ${values}: ${failure}`);
    this.#url = await this.#ask("url");
  }

  /** Makes one click or key press with `xdotool`, and waits until the page has got it. */
  async input(...words: (string | number)[]) {
    const made = promisify(execFile)("xdotool", words.map(String), { env: this.#screen.env });
    await Promise.all([this.#next("input", `the page did not get ${words.join(" ")}`), made]);
  }

  /** Repeats `attempt` until it returns no obstacle. */
  async until(what: string, attempt: () => Promise<string | undefined>) {
    const end = performance.now() + this.#timeoutMs;
    for (let obstacle = await attempt(); obstacle; obstacle = await attempt()) {
      if (performance.now() > end) {
        const text = await this.evaluate("document.body.innerText");
        throw new Error(`timeout: ${what}: ${obstacle}. The page shows:\n${text}`);
      }
      await pause(POLL_MS);
    }
  }

  /** Answers the file dialog that `open` causes. */
  async chooseFile(path: string, open: () => Promise<unknown>) {
    await Promise.all([this.#next("file-dialog"), open()]);
    await this.#ask("choose_file", path);
  }

  /** Waits for a saved file, or for a new tab. That tab does not share the page's storage. */
  async waitForEvent(event: "download" | "page") {
    const { value } = await this.#next(event);
    if (event === "download") return { path: async () => value };
    const tab = await new WebKitPage(await openScreen(), this.#options).newPage();
    this.#ended.signal.addEventListener("abort", () => void tab.close());
    await tab.goto(value);
    return tab;
  }

  readonly keyboard = {
    press: (keys: string) =>
      this.input("key", keys.replace(/\w+/g, (key) => KEYS[key] ?? key).replace("Arrow", "")),
    type: async (text: string) => {
      for (const letter of text) await this.input("type", "--", letter);
    },
  };

  readonly #root: Locator = new Locator(this);
  getByRole = this.#root.getByRole;
  getByText = this.#root.getByText;
  getByLabel = this.#root.getByLabel;
  locator = this.#root.locator;

  context = () => this;
  url = () => this.#url;
  goto = (url: string) => this.#load("goto", url);
  reload = () => this.#load("reload");
  /** Goes back within the app, which loads no page. */
  goBack = () =>
    this.evaluate(`new Promise((done) => {
      addEventListener("popstate", () => setTimeout(done), { once: true });
      history.back();
    })`);
  setDefaultTimeout = (ms: number) => (this.#timeoutMs = ms);
  setGeolocation = (position: Geolocation) => this.#ask("locate", position);
  screenshot = ({ path, fullPage = false }: { path: string; fullPage?: boolean }) =>
    this.#ask("screenshot", path, fullPage);
  addInitScript = (script: Script | { content: string }, value?: unknown) =>
    this.#ask("add_script", typeof script === "object" ? script.content : callOf(script, value));

  async newPage() {
    await this.addInitScript(REPORT_INPUT);
    await this.goto("about:blank");
    return this;
  }

  /** Runs a function or an expression in the page. Its argument and its result must be JSON. */
  async evaluate(script: Script, value?: unknown) {
    const body = `return JSON.stringify({ result: await (${callOf(script, value)}) })`;
    return (await this.#ask("evaluate", body)).result;
  }

  async waitForFunction(script: Script, value?: unknown) {
    let result: unknown;
    await this.until(callOf(script, value), async () => {
      result = await this.evaluate(script, value);
      return result ? undefined : `it returns ${result}`;
    });
    return { jsonValue: async () => result };
  }

  async setViewportSize({ width, height }: ViewportSize) {
    await this.#ask("resize", width, height);
    await this.waitForFunction(`innerWidth === ${width} && innerHeight === ${height}`);
  }

  async close() {
    this.#window.stdin.end();
    if (!this.#ended.signal.aborted) await once(this.#ended.signal, "abort");
    rmSync(this.#folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

export const openWebKit = (common: Options) => {
  const devices: WebKitPage[] = [];
  const newContext = async (options?: BrowserContextOptions) => {
    const device = new WebKitPage(await openScreen(), { ...common, ...options });
    devices.push(device);
    return device;
  };
  return {
    newContext,
    newPage: async (options?: BrowserContextOptions) => (await newContext(options)).newPage(),
    close: async () => void (await Promise.all(devices.map((device) => device.close()))),
  };
};
