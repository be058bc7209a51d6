/** The restaurant's own coupons, and the requests that change them. */

import { isRefused } from "../../core/api/call-error.ts";
import { answer, call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import type { Coupon, CouponTerms, OwnCoupons } from "../../core/schema.ts";
import { c } from "../../core/texts/kitchen-coupons/index.ts";
import { followed } from "../shift/followed.ts";
import { here } from "../shift/tablet.ts";

export const coupons = followed<OwnCoupons>(
  () => `coupons/${here().id}`,
  () => answer("GET /v1/restaurant/{id}/coupons", { path: here() }),
);

/** Creates a coupon, or changes the given terms of `known` unless somebody has changed it since. */
export const saveCoupon = async (body: CouponTerms, known?: Coupon): Promise<void> => {
  try {
    if (known) {
      const path = { ...here(), coupon_id: known.coupon_id };
      const headers = { "If-Match": `"${known.version}"` };
      await call("PATCH /v1/restaurant/{id}/coupons/{coupon_id}", { path, headers, body });
    } else {
      await call("POST /v1/restaurant/{id}/coupons", { path: here(), body });
    }
  } finally {
    await coupons.refresh();
  }
};

export const whyNotSaved = (error: unknown): string =>
  isRefused(error, "limit_reached")
    ? c("too_many", { most: `${coupons.content().value?.running_limit}` })
    : explain(error).text;
