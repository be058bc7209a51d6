/** Tests of `openEngine` itself: other checks would pass wrongly if these did not hold. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { watch } from "../browser.ts";
import { standIn } from "../stand-in.ts";
import { ENGINES, openEngine } from "./engines.ts";

const PAGE = `<!doctype html><html lang="en"><button id="a">One</button><a id="b" href="/">Two</a>
  <script>console.error("logged"); Promise.reject(new Error("rejected")); throw new Error("thrown")</script>`;

for (const engine of ENGINES.filter((name) => name === (process.env.FD_ENGINE ?? name))) {
  test(`${engine} has the size and font that were asked for, gets keys, and reports errors`, async (t) => {
    const server = await standIn(
      [],
      [() => ({ body: PAGE, headers: { "Content-Type": "text/html" } })],
    );
    t.after(() => server.close());
    const browser = await openEngine(engine, { fontPx: 32 });
    t.after(() => browser.close());
    const page = await browser.newPage({ viewport: { width: 390, height: 844 } });
    const complaints: string[] = [];
    watch(page, complaints);
    await page.goto(server.url);
    const look = "[innerWidth, innerHeight, getComputedStyle(document.body).fontSize]";
    assert.deepEqual(await page.evaluate(look), [390, 844, "32px"]);
    await page.setViewportSize({ width: 320, height: 640 });
    assert.deepEqual(await page.evaluate(look), [320, 640, "32px"]);
    for (const [key, id] of Object.entries({ Tab: "b", "Shift+Tab": "a" })) {
      if (key === "Tab") await page.evaluate("a.focus()");
      await page.keyboard.press(key);
      assert.equal(await page.evaluate("document.querySelector(':focus-visible')?.id"), id);
    }
    for (const word of ["logged", "rejected", "thrown"])
      assert.match(complaints.join(), RegExp(word));
  });
}
