import assert from "node:assert/strict";
import { test } from "node:test";
import { canStayAwake } from "./awake.ts";

const on = (userAgent: string, standalone: boolean, maxTouchPoints = 5) => {
  const value = { wakeLock: {}, standalone, userAgent, maxTouchPoints };
  Object.defineProperty(globalThis, "navigator", { value, configurable: true });
  return canStayAwake();
};
const onIPhone = (version: string, standalone: boolean) =>
  on(`Mozilla/5.0 (iPhone; CPU iPhone OS ${version} like Mac OS X)`, standalone);

test("installed app cannot keep the screen on before iOS 18.4", () => {
  assert.equal(onIPhone("17_6", true), false);
  assert.equal(onIPhone("18_3_1", true), false);
  assert.equal(onIPhone("18_4", true), true);
  assert.equal(onIPhone("17_6", false), true);
});

test("iPad that calls itself Macintosh is treated like an iPhone, and a Mac is not", () => {
  const mac = "Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15";
  assert.equal(on(`${mac} Version/18.3 Safari/605.1.15`, true), false);
  assert.equal(on(`${mac} Version/26.0 Safari/605.1.15`, true), true);
  assert.equal(on(mac, true), false);
  assert.equal(on(`${mac} Version/18.3 Safari/605.1.15`, true, 0), true);
});
