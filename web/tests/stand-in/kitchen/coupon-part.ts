/** Answers about the coupons of the fake restaurant. */

import { type Part, refuse } from "../server.ts";
import { madeCoupon, madeCoupons } from "./coupons.ts";

export const couponPart = (): Part => {
  const all = madeCoupons();
  return {
    "GET /v1/restaurant/{id}/coupons": () => all,
    "POST /v1/restaurant/{id}/coupons": ({ body }) => {
      if (all.data.some(({ code }) => code === body.code)) {
        throw refuse(422, "field_invalid", { errors: [{ pointer: "/code", detail: "is taken" }] });
      }
      all.data.unshift(madeCoupon(body));
      return madeCoupon(body);
    },
    "PATCH /v1/restaurant/{id}/coupons/{coupon_id}": ({ path, body }) => {
      const coupon = all.data.find(({ coupon_id: id }) => id === path.coupon_id);
      if (!coupon) throw refuse(404, "coupon_unknown");
      return Object.assign(coupon, body);
    },
  };
};
