/** Own coupons of the fake restaurant. */

import type { Coupon, CouponTerms, OwnCoupons } from "../../../src/core/schema.ts";

export const madeCoupon = (terms: CouponTerms, used = 0): Coupon => ({
  ...terms,
  coupon_id: `cpn_${terms.code}`,
  used,
  spent: { amount: used * 250, currency: "EUR" },
  version: 1,
});

const TWO_FOR_ONE = {
  code: "OFFER-1",
  automatic: true,
  gives: { percent: { millionths: 1_000_000 } },
  every_nth_item: 2,
  hours: { tuesday: ["17:00-19:00"] },
};

export const madeCoupons = (): OwnCoupons => ({
  running_limit: 20,
  data: [
    madeCoupon(
      { code: "LUNCH10", gives: { percent: { millionths: 100_000 } }, budget: 20_000 },
      31,
    ),
    { ...madeCoupon({ code: "RAIN", gives: "free_delivery", disabled: true }, 4), locked: true },
    {
      ...madeCoupon(TWO_FOR_ONE, 12),
      results: { new_customers: 5, sales: { amount: 21_400, currency: "EUR" } },
    },
  ],
});
