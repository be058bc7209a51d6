/** Own coupons of the fake restaurant. */

import type { Coupon, CouponTerms, OwnCoupons } from "../../../src/core/schema.ts";

export const madeCoupon = (terms: CouponTerms, used = 0): Coupon => ({
  ...terms,
  coupon_id: `cpn_${terms.code}`,
  used,
  spent: { amount: used * 250, currency: "EUR" },
  version: 1,
});

export const madeCoupons = (): OwnCoupons => ({
  running_limit: 20,
  data: [
    madeCoupon(
      { code: "LUNCH10", gives: { percent: { millionths: 100_000 } }, budget: 20_000 },
      31,
    ),
    { ...madeCoupon({ code: "RAIN", gives: "free_delivery", disabled: true }, 4), locked: true },
  ],
});
