/** The apps' storage on the device, in each engine. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { standIn } from "../stand-in.ts";
import { ENGINES, openEngine } from "./engines.ts";
import { bundled } from "./locator.ts";

for (const engine of ENGINES.filter((name) => name === (process.env.FD_ENGINE ?? name))) {
  test(`in ${engine}, a page that writes while it is left does not block the next one`, async (t) => {
    const code = await bundled(import.meta.resolve("../../src/core/device/device.ts"));
    const body = `<!doctype html><html lang="en"><script>${code};
      addEventListener("pagehide", () => bundle.large.write("content", "left", 1))</script>`;
    const server = await standIn([], [() => ({ body, headers: { "Content-Type": "text/html" } })]);
    t.after(() => server.close());
    const browser = await openEngine(engine);
    t.after(() => browser.close());
    const page = await browser.newPage({ viewport: { width: 390, height: 844 } });
    for (const name of ["first", "second", "third"]) {
      await page.goto(`${server.url}/${name}`);
      await page.evaluate(`bundle.large.write("content", "page", "${name}")`);
      assert.equal(await page.evaluate(`bundle.large.read("content", "page")`), name);
    }
  });
}
