import assert from "node:assert/strict";
import { test } from "node:test";
import { canStayAwake } from "./awake.ts";

const onIPhone = (version: string, standalone: boolean) => {
  const userAgent = `Mozilla/5.0 (iPhone; CPU iPhone OS ${version} like Mac OS X)`;
  const value = { wakeLock: {}, standalone, userAgent };
  Object.defineProperty(globalThis, "navigator", { value, configurable: true });
  return canStayAwake();
};

test("installed app cannot keep the screen on before iOS 18.4", () => {
  assert.equal(onIPhone("17_6", true), false);
  assert.equal(onIPhone("18_3_1", true), false);
  assert.equal(onIPhone("18_4", true), true);
  assert.equal(onIPhone("17_6", false), true);
});
