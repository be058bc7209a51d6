/** Optional parts of an order: a coupon and a tip. */

import { useSignal } from "@preact/signals";
import { answer } from "../../core/api/nodes.ts";
import { contentOf, useContent } from "../../core/api/store.ts";
import { decimalsOf, inCurrency, money } from "../../core/format.ts";
import { account } from "../../core/login/session.ts";
import type { Money, Order, Quote, Vouchers } from "../../core/schema.ts";
import { t as checkoutText } from "../../core/texts/checkout/index.ts";
import { t as fix } from "../../core/texts/corrections/index.ts";
import { t } from "../../core/texts/customer-order/index.ts";
import { amountOf } from "../../core/typed-number.ts";
import { discountOf } from "../../screens/offers/words.ts";
import { Button, ButtonLink } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Field } from "../../ui/forms/field.tsx";
import { applyCoupon, couponOf } from "../basket-changes.ts";
import { conditionsAt, offersOf } from "../menu/offers.tsx";
import { openOrders } from "../order/orders.ts";
import { pages } from "../pages.ts";
import type { Answer } from "./answers.ts";
import { type Entry, entryOf } from "./entries.ts";
import { Part } from "./part.tsx";
import { tipsFor } from "./tips.ts";

type CouponPart = {
  id: string;
  quote: Quote | undefined;
  answer: Answer | undefined;
  problem: string | undefined;
};

/** Reasons of a refusal that an unpaid order with the same coupon also causes. */
const TAKEN = ["used_up", "used_by_person", "first_order_only"];

/** Link to an order whose payment has failed, or is not finished. */
export const ToUnpaid = ({ order }: { order: Order }) => (
  <ButtonLink href={pages.to("order", { id: order.order_id })}>
    {checkoutText("to_unpaid", order)}
  </ButtonLink>
);

export const CouponPart = ({ id, quote, answer, problem }: CouponPart) => {
  const text = entryOf(id, "typedCoupon");
  const applied = couponOf(id);
  const isOurs = answer?.about === "coupon";
  const why = isOurs && answer.why ? t.find(`coupon_${answer.why}`) : undefined;
  const used = applied ? quote?.receipt.coupon : undefined;
  const take = (code: string) => applyCoupon(id, code);
  const isTaken = isOurs && TAKEN.includes(answer.why ?? "");
  const holder = openOrders().find((it) => isTaken && it.state === "pending" && it.receipt.coupon);
  const vouchers = (account.value && contentOf<Vouchers>("vouchers").value?.data) || [];
  const [offer] = offersAt(id);
  const rest = used && restWords(vouchers, applied, used.amount);
  const chosen = used
    ? [rest ? "" : applied, `−${money(used.amount)}`, rest].filter(Boolean).join(" · ")
    : applied;
  const offered = vouchers[0]
    ? fix("use_voucher", { amount: money(vouchers[0].amount) })
    : offer && discountOf(offer);
  return (
    <Part
      title={t("coupon")}
      row={{
        icon: "heart",
        value: chosen || offered,
        opens: text.value.trim() !== applied && text.value !== "",
      }}
      problem={
        isOurs ? (holder ? checkoutText("coupon_held", holder) : (why ?? problem)) : undefined
      }
      answers={
        <>
          {holder && <ToUnpaid order={holder} />}
          <Button onPress={() => take("")}>{t("without_coupon")}</Button>
        </>
      }
    >
      <form
        class="side coupon"
        onSubmit={(event) => {
          event.preventDefault();
          take(text.value);
        }}
      >
        <div class="grow">
          <Field bare label={t("coupon")} placeholder={t("coupon_code")} value={text} />
        </div>
        {applied && !isOurs && [applied, ""].includes(text.value.trim()) ? (
          <Button onPress={() => take("")}>{t("remove")}</Button>
        ) : (
          <Button disabled={!text.value.trim()} onPress={() => take(text.value)}>
            {t("use")}
          </Button>
        )}
      </form>
      {used && !isOurs && (
        <p class="gain small" role="status">
          {t("coupon_saves", { amount: money(used.amount) })} {rest}
        </p>
      )}
      {applied && !quote && !isOurs && <p class="soft small">{checkoutText("coupon_later")}</p>}
      {account.value && <OwnVouchers id={id} />}
      <Offers id={id} />
    </Part>
  );
};

/** Says what becomes of the part of a voucher that this order does not use. */
const restWords = (all: Vouchers["data"], code: string, used: Money): string | undefined => {
  const voucher = all.find((it) => it.code === code.toUpperCase());
  const rest = (voucher?.amount.amount ?? 0) - used.amount;
  if (rest <= 0) return undefined;
  const amount = money(inCurrency(rest));
  return checkoutText(voucher?.keeps_rest ? "voucher_rest" : "voucher_once", { amount });
};

/** Vouchers from support, except for the applied one. */
const OwnVouchers = ({ id }: { id: string }) => {
  const all = useContent("vouchers", () => answer("GET /v1/me/vouchers")).value?.data ?? [];
  return (
    <>
      {all
        .filter(({ code }) => code !== couponOf(id))
        .map(({ code, amount }) => (
          <Button key={code} icon="heart" onPress={() => applyCoupon(id, code)}>
            {fix("use_voucher", { amount: money(amount) })}
          </Button>
        ))}
    </>
  );
};

/** Public coupons of the restaurant, except for the applied one. */
const offersAt = (id: string) => {
  const applied = couponOf(id).toUpperCase();
  return offersOf(id).filter(({ code, automatic }) => !automatic && code.toUpperCase() !== applied);
};

const Offers = ({ id }: { id: string }) => {
  return (
    <>
      {offersAt(id).map((offer) => (
        <div key={offer.code} class="side coupon">
          <div class="grow">
            <p class="gain strong">{discountOf(offer)}</p>
            <p class="soft small">{[offer.code, ...conditionsAt(id, offer)].join(" · ")}</p>
          </div>
          <Button
            label={checkoutText("apply_offer", { code: offer.code })}
            onPress={() => applyCoupon(id, offer.code)}
          >
            {t("use")}
          </Button>
        </div>
      ))}
    </>
  );
};

type Tip = {
  tip: Entry<number>;
  /** Text in the field for another amount, if it must outlast the component. */
  typed?: Entry<string | undefined>;
  dishes: number;
};

export const TipChoice = ({ tip, typed, dishes }: Tip) => {
  const own = useSignal<string | undefined>();
  const other = typed ?? own;
  const { currency } = inCurrency(0);
  const isOther = other.value !== undefined;
  const offered = tipsFor(dishes);
  // The suggestions change with the basket, but a chosen tip stays.
  if (!isOther && tip.value > 0 && !offered.includes(tip.value)) offered.push(tip.value);
  offered.sort((a, b) => a - b);
  const value = isOther ? "other" : String(tip.value);
  return (
    <div class="stack">
      <OneOf
        chips
        bare
        label={t("tip")}
        value={value}
        options={[
          { value: "0", text: t("no_tip") },
          ...offered.map((amount) => ({ value: `${amount}`, text: money(inCurrency(amount)) })),
          { value: "other", text: t("other_amount") },
        ]}
        onChange={(chosen) => {
          other.value = chosen === "other" ? "" : undefined;
          tip.value = chosen === "other" ? 0 : Number(chosen);
        }}
      />
      {isOther && (
        <Field
          label={t("other_amount")}
          value={{ value: other.value ?? "" }}
          inputMode={decimalsOf(currency) > 0 ? "decimal" : "numeric"}
          invalid={
            other.value?.trim() && !amountOf(other.value, currency)
              ? t("amount_unreadable")
              : undefined
          }
          onInput={(text) => {
            other.value = text;
            tip.value = amountOf(text, currency)?.amount ?? 0;
          }}
        />
      )}
    </div>
  );
};
