/** Own coupons of the fake restaurant. */

import type { Coupon, CouponTerms, OwnCoupons } from "../../../src/core/schema.ts";
import { type Part, refuse } from "../server.ts";

const made = (terms: CouponTerms, used = 0): Coupon => ({
  ...terms,
  coupon_id: `cpn_${terms.code}`,
  used,
  spent: { amount: used * 250, currency: "EUR" },
  version: 1,
});

export const madeCoupons = (): OwnCoupons => ({
  running_limit: 20,
  data: [
    made({ code: "LUNCH10", gives: { percent: { millionths: 100_000 } }, budget: 20_000 }, 31),
    { ...made({ code: "RAIN", gives: "free_delivery", disabled: true }, 4), locked: true },
  ],
});

export const couponPart = (): Part => {
  const all = madeCoupons();
  return {
    "GET /v1/restaurant/{id}/coupons": () => all,
    "POST /v1/restaurant/{id}/coupons": ({ body }) => {
      if (all.data.some(({ code }) => code === body.code)) {
        throw refuse(422, "field_invalid", { errors: [{ pointer: "/code", detail: "is taken" }] });
      }
      all.data.unshift(made(body));
      return made(body);
    },
    "PATCH /v1/restaurant/{id}/coupons/{coupon_id}": ({ path, body }) => {
      const coupon = all.data.find(({ coupon_id: id }) => id === path.coupon_id);
      if (!coupon) throw refuse(404, "coupon_unknown");
      return Object.assign(coupon, body);
    },
  };
};
