import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { obstacleOf } from "./support.ts";

test("browser without push is told what it lacks", () => {
  const phone = { isSecure: true, hasPush: false, hasTouch: true };
  assert.equal(obstacleOf({ ...phone, hasPush: true }), undefined);
  assert.equal(obstacleOf({ ...phone, isSecure: false, standalone: false }), "needs_https");
  assert.equal(obstacleOf({ ...phone, standalone: false }), "needs_install");
  assert.equal(obstacleOf({ ...phone, standalone: true }), "unsupported");
  assert.equal(obstacleOf(phone), "unsupported");
});

test("every app opens from the Home Screen of an iPhone as an app of its own", () => {
  for (const app of ["customer", "kitchen", "courier", "desk"]) {
    const read = (file: string) =>
      readFileSync(new URL(`../../${app}/${file}`, import.meta.url), "utf8");
    const { display, id, scope, start_url } = JSON.parse(read("app.webmanifest"));
    assert.deepEqual([display, id, start_url], ["standalone", scope, scope]);
    assert.match(read("index.html"), /rel="manifest".*rel="apple-touch-icon"/s);
  }
});
