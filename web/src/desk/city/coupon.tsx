/**
 * Form for a new or changed coupon. It does not overwrite changes that another operator made
 * meanwhile.
 */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { isRefused } from "../../core/api/call-error.ts";
import { answer, call } from "../../core/api/nodes.ts";
import type { Coupon, CouponTerms, Menu } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-city/index.ts";
import { say } from "../../core/texts/desk-terms/index.ts";
import { t as offerText } from "../../core/texts/offer-form/index.ts";
import {
  Discount,
  Dishes,
  newOffer,
  Templates,
  type TermFields,
  Times,
} from "../../screens/offers/fields.tsx";
import { Shown } from "../../screens/shown.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { Deed } from "../parts/deed.tsx";
import { Draft } from "../parts/draft.ts";
import { Fields, SETTING_WORDS } from "../parts/fields.tsx";
import { beginningOf, dayOf, endOf, lastDayOf } from "../parts/local.ts";
import { Until } from "../parts/until.tsx";
import { Others } from "./others.tsx";
import { RestaurantChoice } from "./restaurant-choice.tsx";

const LIMITS: (keyof CouponTerms)[] = ["minimum", "per_person", "total", "budget"];
const NEW: CouponTerms = { code: "", gives: { percent: { millionths: 100_000 } }, per_person: 1 };

const termsOf = (coupon: Coupon): CouponTerms => {
  const { coupon_id, spent, used, version, restaurant_id, locked, results, ...terms } = coupon;
  return terms;
};

/** True if every restaurant would pay, since none is chosen. Such a coupon can still be ended. */
const lacksPayer = ({ payer, restaurants = [], disabled }: CouponTerms) =>
  payer === "restaurant" && restaurants.length === 0 && !disabled;

const lacksBudget = ({ automatic, payer, budget }: CouponTerms) =>
  automatic === true && payer !== "restaurant" && !budget;

/** `coupon` is `undefined` for a new one. With `isOffer`, that needs no code. */
type CouponDeed = { coupon?: Coupon; isOffer?: boolean; onDone: () => unknown };

export const CouponDeed = ({ coupon, isOffer, onDone }: CouponDeed) => {
  const { value: draft } = useSignal(
    new Draft<CouponTerms>(
      coupon ? termsOf(coupon) : isOffer ? newOffer() : NEW,
      coupon?.version ?? 0,
    ),
  );
  const terms = draft.value.value;
  const fields = { terms, onChange: (members: Partial<CouponTerms>) => draft.set(members) };
  const [only, ...others] = terms.restaurants ?? [];
  const add = isOffer ? offerText("add") : t("add_coupon");
  const change = async (id: string, body: CouponTerms) => {
    const headers = { "If-Match": `"${draft.version}"` };
    try {
      await call("PATCH /v1/admin/coupons/{id}", { path: { id }, body, headers });
    } catch (error) {
      if (isRefused(error, "version_changed")) {
        const now = await call("GET /v1/admin/coupons/{id}", { path: { id } });
        draft.arrive(termsOf(now), now.version);
      }
      throw error;
    }
  };
  const save = async (key: string) => {
    const body = draft.value.peek();
    // A change keeps the limits that it does not name, so those that were emptied are null.
    const emptied = Object.entries(body).filter(([, value]) => value === undefined);
    const removed = Object.fromEntries(emptied.map(([name]) => [name, null]));
    if (coupon) await change(coupon.coupon_id, { ...body, ...removed });
    else await call("POST /v1/admin/coupons", { body, key });
    await onDone();
  };
  return (
    <Deed
      title={coupon ? coupon.code : add}
      act={coupon ? t("change") : add}
      done={t("coupon_saved")}
      words={SETTING_WORDS}
      waits={terms.code.length < 3 || lacksPayer(terms) || lacksBudget(terms)}
      onDo={save}
    >
      <Others of={draft.others.value} />
      {isOffer && <Templates {...fields} />}
      <Named draft={draft} />
      {terms.automatic && <Times key={draft.others.value.length} {...fields} />}
      <Fields of={terms} names={LIMITS} onChange={fields.onChange} />
      {lacksBudget(terms) && <p class="problem">{offerText("needs_budget")}</p>}
      <Bounds draft={draft} isOld={coupon !== undefined} />
      {terms.automatic && only && others.length === 0 && (
        <OwnDishes key={only} id={only} {...fields} />
      )}
    </Deed>
  );
};

type Edited = { draft: Draft<CouponTerms> };

/** Fields for code, discount and validity of a coupon. */
const Named = ({ draft }: Edited) => {
  const terms = draft.value.value;
  const code = useText();
  const from = useText();
  const until = useText();
  // The fields are created again after another operator has changed the coupon, so that they show
  // the new values.
  useEffect(() => {
    code.value = terms.code;
    from.value = dayOf(terms.from);
    until.value = lastDayOf(terms.until);
  }, [draft.others.value]);
  const read = () => draft.set({ code: code.value.trim() });
  return (
    <>
      {!terms.automatic && (
        <Field
          label={t("code")}
          value={code}
          hint={t("code_hint")}
          maxLength={40}
          invalid={/[^\p{L}\p{N}_-]/u.test(code.value.trim()) ? t("code_hint") : undefined}
          onInput={read}
        />
      )}
      <Discount terms={terms} onChange={(members) => draft.set(members)} unlimited={t("none")} />
      <Until
        value={from}
        label={t("from_day")}
        least=""
        onInput={() => draft.set({ from: beginningOf(from.value) })}
      />
      <Until
        value={until}
        least={from.value}
        onInput={() => draft.set({ until: endOf(until.value) })}
      />
    </>
  );
};

/** Fields for customers, budget and state of a coupon. */
const Bounds = ({ draft, isOld }: Edited & { isOld: boolean }) => {
  const { first_order: isFirst, payer, disabled: isOff, automatic } = draft.value.value;
  return (
    <>
      {!automatic && (
        <>
          <Switch
            label={t("first_order")}
            on={isFirst ?? false}
            onChange={(first_order) => draft.set({ first_order })}
          />
          <Switch
            label={t("public_coupon")}
            on={draft.value.value.public ?? false}
            onChange={(on) => draft.set({ public: on })}
          />
        </>
      )}
      <OneOf
        chips
        label={t("payer")}
        value={payer ?? "platform"}
        options={(["platform", "restaurant"] as const).map((value) => ({
          value,
          text: say("fault", value),
        }))}
        onChange={(who) => draft.set({ payer: who })}
      />
      <RestaurantChoice
        chosen={draft.value.value.restaurants ?? []}
        hint={t(payer === "restaurant" ? "paying_restaurants" : "any_restaurant")}
        problem={lacksPayer(draft.value.value) ? t("paying_restaurants") : undefined}
        onChange={(restaurants) =>
          draft.set({ restaurants, ...(automatic && { dishes: [], categories: [] }) })
        }
      />
      {isOld && (
        <Switch
          label={t("switched_off")}
          on={isOff ?? false}
          onChange={(disabled) => draft.set({ disabled })}
        />
      )}
    </>
  );
};

/** Dishes of the one chosen restaurant. */
const OwnDishes = ({ id, ...fields }: TermFields & { id: string }) => (
  <Shown<Menu>
    name={`offer-menu/${id}`}
    read={() => answer("GET /v1/restaurant/{id}/menu", { path: { id }, query: { or_empty: true } })}
  >
    {(menu) => <Dishes {...fields} menu={menu} />}
  </Shown>
);
