/** List of coupons with their discounts, conditions, and the number of uses. */

import { call } from "../../core/api/nodes.ts";
import { count, date, money } from "../../core/format.ts";
import type { Coupon } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-city/index.ts";
import { say } from "../../core/texts/desk-terms/index.ts";
import { c } from "../../core/texts/kitchen-coupons/index.ts";
import { t as offerText } from "../../core/texts/offer-form/index.ts";
import { conditionsOf, shortageOf } from "../../screens/offers/conditions.ts";
import { discountOf } from "../../screens/offers/words.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Tabled } from "../parts/listed.tsx";
import { useTold } from "../parts/live.ts";
import { openOver } from "../parts/over.ts";
import { PAGE, useRows } from "../parts/rows.ts";
import type { Column } from "../parts/table.tsx";
import { nameOf, useRestaurants } from "../people/restaurants.ts";
import { may } from "../rights.ts";
import { CouponDeed } from "./coupon.tsx";

const stateOf = (coupon: Coupon) => {
  const { disabled, until, from } = coupon;
  const now = Date.now();
  if (disabled) return <Badge>{t("is_off")}</Badge>;
  if (until && Date.parse(until) < now) return <Badge>{t("is_over")}</Badge>;
  const shortage = shortageOf(coupon);
  if (shortage) return <Badge>{c(shortage)}</Badge>;
  if (from && Date.parse(from) > now) return <Badge kind="warm">{date(from)}</Badge>;
  return <Badge kind="good">{t("is_good")}</Badge>;
};

const placesOf = ({ restaurants: ids = [] }: Coupon) =>
  ids.length > 3 ? count(ids.length) : ids.map((id) => nameOf(id)).join(", ") || t("only_all");

export const Coupons = () => {
  useRestaurants();
  const rows = useRows<Coupon>("coupons", (cursor) =>
    call("GET /v1/admin/coupons", { query: { cursor, limit: PAGE } }),
  );
  const again = () => rows.again();
  useTold({ types: ["coupon.put"] }, again);
  const columns: Column<Coupon>[] = [
    {
      text: t("code"),
      show: ({ code, automatic }) => <b>{automatic ? offerText("automatic") : code}</b>,
    },
    {
      text: t("gives"),
      width: 1.5,
      show: (it) => [discountOf(it), ...conditionsOf(it)].join(" · "),
    },
    { text: t("restaurants"), width: 1.5, show: placesOf },
    { text: t("payer"), width: 1.3, show: ({ payer }) => say("fault", payer ?? "platform") },
    { text: t("state"), show: stateOf },
    {
      text: t("used"),
      width: 0.8,
      number: true,
      show: ({ used, total }) => (total ? `${count(used)} / ${count(total)}` : count(used)),
    },
    {
      text: offerText("new_customers"),
      width: 1.3,
      number: true,
      show: ({ results }) => results && count(results.new_customers),
    },
    {
      text: offerText("sales"),
      number: true,
      show: ({ results }) => results && money(results.sales),
    },
    { text: t("cost"), number: true, show: ({ spent }) => money(spent) },
  ];
  if (may("operator")) {
    columns.push({
      text: t("change"),
      acts: true,
      show: (coupon) => (
        <Button
          label={`${t("change")}: ${coupon.automatic ? discountOf(coupon) : coupon.code}`}
          onPress={() => openOver(<CouponDeed coupon={coupon} onDone={again} />)}
        >
          {t("change")}
        </Button>
      ),
    });
  }
  const add = may("operator") && (
    <>
      <Button icon="add" onPress={() => openOver(<CouponDeed isOffer onDone={again} />)}>
        {offerText("add")}
      </Button>
      <Button icon="add" onPress={() => openOver(<CouponDeed onDone={again} />)}>
        {t("add_coupon")}
      </Button>
    </>
  );
  return (
    <div class="stack">
      {add && <div class="side wrap">{add}</div>}
      <Tabled
        label={t("coupons")}
        of={rows}
        columns={columns}
        keyOf={({ coupon_id }) => coupon_id}
        empty={{ icon: "receipt", title: t("no_coupons"), text: t("no_coupons_more") }}
      />
    </div>
  );
};
