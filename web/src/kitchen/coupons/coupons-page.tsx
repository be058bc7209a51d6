/** Offers and coupons that the restaurant makes at its own cost, with what they brought. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { explain } from "../../core/api/problems.ts";
import { count, date, inCurrency, money } from "../../core/format.ts";
import type { Coupon } from "../../core/schema.ts";
import { c } from "../../core/texts/kitchen-coupons/index.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { t } from "../../core/texts/offer-form/index.ts";
import { now } from "../../core/time/clock.ts";
import { conditionsOf, shortageOf } from "../../screens/offers/conditions.ts";
import { dishWords } from "../../screens/offers/fields.tsx";
import { discountOf } from "../../screens/offers/words.ts";
import { Badge } from "../../ui/badge.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { Loaded } from "../../ui/loaded.tsx";
import { Fact } from "../board/detail-sheet.tsx";
import { into } from "../into.ts";
import { menu } from "../menu/menu.ts";
import { house } from "../shift/house.ts";
import { CouponSheet, type Opened } from "./coupon-sheet.tsx";
import { coupons, saveCoupon, whyNotSaved } from "./coupons.ts";
import "../manage/cards.css";

export const CouponsPage = () => {
  const { value, at, error } = coupons.content();
  useEffect(() => void Promise.all([coupons.refresh(), menu.refresh()]), []);
  return (
    <Loaded
      value={value}
      at={at}
      problem={error === undefined ? undefined : explain(error).text}
      onRetry={coupons.refresh}
    >
      {({ data }) => <Coupons all={data} />}
    </Loaded>
  );
};

const Coupons = ({ all }: { all: Coupon[] }) => {
  const opened = useSignal<Opened | undefined>();
  const open = into(opened);
  const add =
    house.content().value?.approved === false ? (
      <p>{c("not_approved")}</p>
    ) : (
      <div class="side wrap">
        <Button kind="main" icon="add" onPress={() => open({ isOffer: true })}>
          {t("add")}
        </Button>
        <Button icon="add" onPress={() => open({})}>
          {c("add")}
        </Button>
      </div>
    );
  return (
    <div class="stack">
      {all.length === 0 ? (
        <Empty icon="card" title={c("none")} action={add}>
          {c("own_cost")}
        </Empty>
      ) : (
        <>
          {add}
          <ul class="cards">
            {all.map((coupon) => (
              <CouponCard
                key={coupon.coupon_id}
                coupon={coupon}
                onChange={() => open({ coupon })}
              />
            ))}
          </ul>
        </>
      )}
      {opened.value && <CouponSheet {...opened.value} onClose={() => open(undefined)} />}
    </div>
  );
};

const amount = (value: number) => money(inCurrency(value));

const stateOf = (coupon: Coupon) => {
  const { locked, disabled, from, until } = coupon;
  if (locked) return "locked";
  if (disabled || (until && Date.parse(until) <= now())) return "ended";
  const shortage = shortageOf(coupon);
  if (shortage) return shortage;
  return from && Date.parse(from) > now() ? "planned" : "running";
};

const CouponCard = ({ coupon, onChange }: { coupon: Coupon; onChange: () => void }) => {
  const { code, gives, disabled, from, until, used, total, spent, budget, results } = coupon;
  const conditions = conditionsOf(coupon, dishWords(coupon, menu.content().value));
  const state = stateOf(coupon);
  const turn = () =>
    saveCoupon({ code, gives, disabled: !disabled }, coupon).catch((error: unknown) =>
      toast({ text: whyNotSaved(error), kind: "bad" }),
    );
  return (
    <li class="card stack">
      <div class="side wrap">
        <h2>
          <bdi>{coupon.automatic ? discountOf(coupon) : code}</bdi>
        </h2>
        <Badge kind={state === "running" ? "good" : "plain"}>{c(state)}</Badge>
      </div>
      <p>
        <bdi>{[...(coupon.automatic ? [] : [discountOf(coupon)]), ...conditions].join(" · ")}</bdi>
      </p>
      <p class="soft">
        {coupon.automatic ? t("automatic") : c(coupon.public ? "is_public" : "by_code")}
      </p>
      <dl class="facts">
        <Fact name={c("uses")}>{total ? `${count(used)} / ${count(total)}` : count(used)}</Fact>
        {results && <Fact name={t("new_customers")}>{count(results.new_customers)}</Fact>}
        {results && <Fact name={t("sales")}>{money(results.sales)}</Fact>}
        <Fact name={c("cost")}>
          {budget ? `${money(spent)} / ${amount(budget)}` : money(spent)}
        </Fact>
        {from && <Fact name={m("first_day")}>{date(from)}</Fact>}
        {until && <Fact name={m("last_day")}>{date(Date.parse(until) - 1)}</Fact>}
      </dl>
      {state !== "locked" && (
        <div class="side wrap">
          <Button onPress={onChange}>{c("change")}</Button>
          {(disabled || state !== "ended") && (
            <Button kind={disabled ? "plain" : "bad"} onPress={turn}>
              {c(disabled ? "resume" : "end")}
            </Button>
          )}
        </div>
      )}
    </li>
  );
};
