/** Lines for the parts of earnings. */

import type { Amount } from "../../core/format.ts";
import { t } from "../../core/texts/payouts/index.ts";

export const negative = ({ amount, currency }: Amount): Amount => ({
  amount: 0 - amount,
  currency,
});

/** Line for a purpose of the ledger, or for a step from the menu price. */
export const lineOf = ({ kind, amount }: { kind: string; amount: Amount }) => ({
  text: t.find(`part_${kind}`) ?? kind,
  amount,
});

/** Lines for earnings by purpose: income first, then deductions, each from the largest on. */
export const linesOf = (parts: { kind: string; amount: Amount }[]) =>
  parts
    .toSorted(({ amount: { amount: a } }, { amount: { amount: b } }) =>
      a < 0 && b < 0 ? a - b : b - a,
    )
    .map(lineOf);
