/** Puts the steps from an order's menu price to its earnings into the order in which owners think. */

import type { EarningStepShown } from "../../core/schema.ts";

const LAST = ["refund", "commission", "commission_tax"];

/** Adds the tax that went back with refunds to them, so that they match their credit notes. */
export const arranged = (steps: EarningStepShown[]): EarningStepShown[] => {
  const isRefunded = steps.some(({ step }) => step === "refund");
  const tax = steps.find(({ step }) => isRefunded && step === "tax");
  const withTax = ({ step, amount }: EarningStepShown) => ({
    step,
    amount: { ...amount, amount: amount.amount + (tax?.amount.amount ?? 0) },
  });
  return steps
    .filter((one) => one !== tax)
    .map((one) => (one.step === "refund" ? withTax(one) : one))
    .sort((one, other) => LAST.indexOf(one.step) - LAST.indexOf(other.step));
};
