import assert from "node:assert/strict";
import { test } from "node:test";
import type { EarningStepShown } from "../../core/schema.ts";
import { arranged } from "./steps.ts";

const stepsOf = (amounts: Record<string, number>) =>
  Object.entries(amounts).map(
    ([step, amount]) => ({ step, amount: { amount, currency: "EUR" } }) as EarningStepShown,
  );

test("refund is shown with its tax, before the commission and the tax on that", () => {
  const booked = { discount: -100, commission: -156, tax: -63, refund: -437, commission_tax: -36 };
  const shown = { discount: -100, refund: -500, commission: -156, commission_tax: -36 };
  assert.deepEqual(arranged(stepsOf(booked)), stepsOf(shown));
});

test("tax without a refund stays a step of its own", () => {
  assert.deepEqual(arranged(stepsOf({ tax: -63 })), stepsOf({ tax: -63 }));
});
