/** A person's phone. With `FD_PICTURES`, it saves a picture of the screen before each tap. */

import { readFileSync } from "node:fs";
import type { Locator, Page } from "playwright-core";
import { shows } from "../city/people.ts";

let pictures = 0;

export class Phone {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  /** The open dialog, or else the whole page. */
  get top(): Locator {
    return this.page.locator("body, dialog[open]").last();
  }

  field(name: string): Locator {
    return this.top.getByLabel(name).and(this.page.locator("input, textarea, select")).first();
  }

  /** Types into the fields with these labels. */
  async fill(values: Record<string, string>) {
    for (const [name, value] of Object.entries(values)) await this.field(name).fill(value);
  }

  /** Presses the button with exactly this name. */
  press(name: string) {
    return this.tap(this.top.getByRole("button", { name, exact: true }).first());
  }

  /** Taps the first link or button whose name contains this text. */
  open(name: string) {
    const { top } = this;
    return this.tap(top.getByRole("link", { name }).or(top.getByRole("button", { name })).first());
  }

  /** Presses the last button of a dialog, and waits until the dialog is gone. */
  async finish(name: string) {
    await this.tap(this.page.getByRole("dialog").getByRole("button", { name }).last());
    await this.page.getByRole("dialog").waitFor({ state: "detached" });
  }

  /** Presses a button that saves a file, and returns the file's content. */
  async download(name: string): Promise<string> {
    const [file] = await Promise.all([this.page.waitForEvent("download"), this.press(name)]);
    return readFileSync(await file.path(), "utf8");
  }

  async tap(target: Locator) {
    await target.waitFor();
    await this.#draw();
    await target.click();
  }

  async sees(...texts: string[]) {
    await shows(this.page, ...texts);
    await this.#draw();
  }

  /** Link that calls a number. */
  call(number: string): Locator {
    return this.page.locator(`a[href="tel:${number.replaceAll(" ", "")}"]`).first();
  }

  async #draw() {
    const folder = process.env.FD_PICTURES;
    if (!folder) return;
    const path = `${folder}/step-${String(++pictures).padStart(3, "0")}.png`;
    const fullPage = (await this.page.getByRole("dialog").count()) === 0;
    if (fullPage) await this.page.evaluate(() => scrollTo(0, 0));
    await this.page.screenshot({ path, fullPage });
  }
}
