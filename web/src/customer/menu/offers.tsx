/** Public coupons above a menu. One tap keeps a coupon with the basket, another removes it. */

import { date } from "../../core/format.ts";
import type { Restaurant } from "../../core/schema.ts";
import { t } from "../../core/texts/storefront/index.ts";
import { Icon } from "../../ui/icon.tsx";
import { applyCoupon, couponOf } from "../basket-changes.ts";
import { conditionsOf, discountOf, offersOf } from "../find/offer.ts";

export const Offers = ({ of }: { of: Restaurant }) => (
  <div class="deals">
    {offersOf(of).map((offer) => {
      const { code, until } = offer;
      const isOn = couponOf(of.restaurant_id).toUpperCase() === code.toUpperCase();
      // A coupon that ends at midnight is not valid on the day that begins then.
      const end = until ? [t("offer_until", { date: date(Date.parse(until) - 1) })] : [];
      return (
        <button
          key={code}
          type="button"
          class="side"
          aria-pressed={isOn}
          onClick={() => applyCoupon(of.restaurant_id, isOn ? "" : code)}
        >
          <span class="grow">
            <b>{discountOf(offer)}</b>
            <span class="small detail">{[code, ...conditionsOf(offer), ...end].join(" · ")}</span>
          </span>
          {isOn && <Icon name="check" />}
          <b class="small">{t(isOn ? "offer_kept" : "offer_use")}</b>
        </button>
      );
    })}
  </div>
);
