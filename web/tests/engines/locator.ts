/** Playwright's locators for WebKit. The package `ivya` finds the elements inside the page. */

import assert from "node:assert/strict";
import { fileURLToPath } from "node:url";
import { getByLabelSelector, getByRoleSelector, getByTextSelector } from "ivya";
import { build, type Rolldown } from "vite";
import type { WebKitPage } from "./webkit.ts";

type Text = string | RegExp;

/** Builds a module into a script, which puts its exports into the variable `bundle`. */
export const bundled = async (url: string) => {
  const lib = { entry: fileURLToPath(url), name: "bundle", formats: ["iife" as const] };
  const options = { write: false, minify: false, lib };
  const built = await build({ configFile: false, logLevel: "warn", build: options });
  return (built as Rolldown.RolldownOutput[])[0]?.output[0].code;
};

let source: Promise<string> | undefined;
const bundleIvya = async () => {
  const code = await bundled(import.meta.resolve("ivya"));
  return `${code}; window.ivya = bundle.Ivya.create({ browser: "webkit" })`;
};

/** Runs in the page. Returns the point at which a finger hits the element, or what prevents it. */
const aim = async (element: Element) => {
  if (element.matches(":disabled, [aria-disabled=true]")) return "it is disabled";
  const place = () => {
    const { x, y, width, height } = element.getClientRects()[0] ?? new DOMRect();
    return [Math.floor(x + width / 2), Math.floor(y + height / 2)] as const;
  };
  const wanted = element.closest("button, a, label") ?? element;
  if (!wanted.contains(document.elementFromPoint(...place()))) {
    element.scrollIntoView({ block: "center", inline: "center", behavior: "instant" });
  }
  const before = place();
  await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
  if (`${before}` !== `${place()}`) return "it moves";
  const hit = document.elementFromPoint(...before);
  if (!wanted.contains(hit)) return `a tap hits ${hit?.outerHTML.slice(0, 200)}`;
  // Like Playwright, this discards a click if the page changes under the pointer at the last moment.
  const guard = new AbortController();
  const state = Object.assign(window, { hasMissed: false });
  for (const type of ["pointerdown", "pointerup", "click"]) {
    const check = (event: Event) => {
      state.hasMissed ||= !wanted.contains(event.target as Node);
      if (type === "pointerup") setTimeout(() => guard.abort());
      if (type === "click") guard.abort();
      if (!state.hasMissed) return;
      event.preventDefault();
      event.stopPropagation();
    };
    addEventListener(type, check, { capture: true, signal: guard.signal });
  }
  return before;
};

const isShown = (element?: Element) => {
  const { width = 0, height = 0 } = element?.getBoundingClientRect() ?? {};
  return width * height > 0 && element?.checkVisibility({ visibilityProperty: true }) === true;
};

/** Runs in the page. Replaces the text of a field, and returns whether that has worked. */
const type = (field: HTMLInputElement, value: string) => {
  field.focus();
  field.select();
  return document.activeElement === field && document.execCommand("insertText", false, value);
};

/** Does the same for lists, dates and times, whose pickers are outside the page. */
const pick = (field: HTMLInputElement, value: string) => {
  field.value = value;
  const isTaken = !field.disabled && field.value === value;
  for (const name of ["input", "change"]) field.dispatchEvent(new Event(name, { bubbles: true }));
  return isTaken;
};

export class Locator {
  readonly #page: WebKitPage;
  readonly #parts: string[];

  constructor(page: WebKitPage, parts: string[] = []) {
    this.#page = page;
    this.#parts = parts;
  }

  #with = (part: string) => new Locator(this.#page, [...this.#parts, part]);
  toString = () => this.#parts.join(" >> ");
  getByRole = (...how: Parameters<typeof getByRoleSelector>) =>
    this.#with(getByRoleSelector(...how));
  getByText = (...how: Parameters<typeof getByTextSelector>) =>
    this.#with(getByTextSelector(...how));
  getByLabel = (text: Text) => this.#with(getByLabelSelector(text));
  locator = (css: string, only: { hasText?: Text } = {}): Locator => this.#with(css).filter(only);
  filter = ({ hasText }: { hasText?: Text }): Locator =>
    hasText ? this.#with(getByTextSelector(hasText).replace(":text", ":has-text")) : this;
  and = (other: Locator) => this.#with(`internal:and=${JSON.stringify(`${other}`)}`);
  or = (other: Locator) => this.#with(`internal:or=${JSON.stringify(`${other}`)}`);
  nth = (place: number) => this.#with(`nth=${place}`);
  first = () => this.nth(0);
  last = () => this.nth(-1);

  /** Calls `use` in the page, with all elements that match. */
  async #all<T>(use: string | ((all: HTMLElement[]) => T)): Promise<Awaited<T>> {
    const found = `ivya.querySelectorAll(ivya.parseSelector(${JSON.stringify(`${this}`)}), document)`;
    const answer = await this.#page.evaluate(
      `window.ivya && (async () => [await (${use})(${found})])()`,
    );
    if (answer) return answer[0];
    source ??= bundleIvya();
    await this.#page.evaluate(`(() => { ${await source} })()`);
    return this.#all(use);
  }

  /** Calls `use` with the only element that matches. Returns `null` if it is not `usable`. */
  #one = <T>(use: (element: HTMLInputElement, value: string) => T, value = "", usable = isShown) =>
    this.#all<T | null>(`(all) => {
      if (all.length > 1) throw new Error(all.length + " elements are " + ${JSON.stringify(`${this}`)});
      return (${usable})(all[0]) ? (${use})(all[0], ${JSON.stringify(value)}) : null;
    }`);

  count = () => this.#all((all) => all.length);
  allInnerTexts = () => this.#all<string[]>("(all) => all.map((one) => one.innerText)");
  isVisible = async () => (await this.#one(() => true)) === true;

  waitFor = ({ state = "visible" } = {}) =>
    this.#page.until(`${this}`, async () => {
      const isThere = state === "detached" ? (await this.count()) > 0 : await this.isVisible();
      return isThere === (state === "visible") ? undefined : `it is not ${state}`;
    });

  async textContent() {
    await this.waitFor();
    return this.#one((element) => element.textContent);
  }

  /** Waits for the element, which may be hidden, and calls `use` with it. */
  async evaluate<T>(use: (element: HTMLInputElement, value: string) => T, value = "") {
    await this.#page.until(`${this}`, async () =>
      (await this.count()) ? undefined : "it is missing",
    );
    return this.#one(use, value, (element) => element !== undefined);
  }

  getAttribute = (name: string) => this.evaluate((element, it) => element.getAttribute(it), name);

  async selectOption(value: string) {
    await this.waitFor();
    assert.ok(await this.#one(pick, value), `${this} has no option ${value}`);
  }

  async setInputFiles(path: string) {
    await this.#page.chooseFile(path, () => this.evaluate((input) => input.click()));
  }

  click = () =>
    this.#page.until(`click on ${this}`, async () => {
      const point = (await this.#one(aim)) ?? "it is not visible";
      if (typeof point === "string") return point;
      await this.#page.input("mousemove", ...point, "click", "--delay", 0, 1);
      return (await this.#page.evaluate("window.hasMissed")) ? "it has moved" : undefined;
    });

  async #set(isOn: boolean) {
    await this.waitFor();
    const read = () => this.#one((box) => box.checked ?? box.ariaChecked === "true");
    if ((await read()) !== isOn) await this.click();
    assert.notEqual(await read(), !isOn, `${this} has not changed`);
  }
  check = () => this.#set(true);
  uncheck = () => this.#set(false);

  fill = (text: string) =>
    this.#page.until(`fill ${this}`, async () => {
      const isPicker = await this.#one((field) => /date|time/.test(field.type));
      const isFilled = await this.#one(isPicker ? pick : type, text);
      return isFilled ? undefined : "it takes no text";
    });
}
