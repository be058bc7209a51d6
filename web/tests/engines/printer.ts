/** Reads the PDF files that a browser prints into a folder. */

import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PATIENCE_MS } from "../browser.ts";

const POLL_MS = 10;

const mm = (points?: string) => Math.round((Number(points) * 25.4) / 72);

const read = (input: Buffer) => {
  const program = process.env.FD_PDFTOTEXT ?? "pdftotext";
  const text = (form: string) => `${execFileSync(program, [form, "-", "-"], { input })}`;
  const [, width, height] = /<page width="([\d.]+)" height="([\d.]+)"/.exec(text("-bbox")) ?? [];
  const pages = text("-layout").split("\f").slice(0, -1);
  return { pages, width_mm: mm(width), height_mm: mm(height) };
};

export class Printer {
  readonly folder = mkdtempSync(join(tmpdir(), "fd-prints-"));
  readonly #files: Buffer[] = [];
  /** Firefox gives each file the same name, so complete files are taken away at once. */
  readonly #timer = setInterval(() => {
    for (const name of readdirSync(this.folder).filter((file) => file.endsWith(".pdf"))) {
      const file = readFileSync(join(this.folder, name));
      if (!file.subarray(-16).includes("%%EOF")) continue;
      rmSync(join(this.folder, name));
      this.#files.push(file);
    }
  }, POLL_MS).unref();

  /** Waits for `count` printouts, and returns all since the last call, with each page's text. */
  async take(count: number) {
    for (const end = Date.now() + PATIENCE_MS; this.#files.length < count;) {
      if (Date.now() > end) throw new Error(`${this.#files.length} of ${count} were printed`);
      await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    }
    return this.#files.splice(0).map(read);
  }

  close() {
    clearInterval(this.#timer);
    rmSync(this.folder, { recursive: true });
  }
}
