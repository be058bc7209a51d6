/**
 * Form for a new or changed coupon. It does not overwrite changes that another operator made
 * meanwhile.
 */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { isRefused } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import type { Coupon, CouponTerms } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-city/index.ts";
import { say } from "../../core/texts/desk-terms/index.ts";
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
  const { coupon_id, spent, used, version, restaurant_id, locked, ...terms } = coupon;
  return terms;
};

type Gives = "percent" | "fixed" | "free_delivery";
const kindOf = ({ gives }: CouponTerms): Gives =>
  gives === "free_delivery" ? gives : "fixed" in gives ? "fixed" : "percent";
const FIRST: Record<Gives, CouponTerms["gives"]> = {
  percent: { percent: { millionths: 100_000 } },
  fixed: { fixed: { amount: 500 } },
  free_delivery: "free_delivery",
};

/** True if every restaurant would pay, since none is chosen. Such a coupon can still be ended. */
const lacksPayer = ({ payer, restaurants = [], disabled }: CouponTerms) =>
  payer === "restaurant" && restaurants.length === 0 && !disabled;

export const CouponDeed = ({ coupon, onDone }: { coupon?: Coupon; onDone: () => unknown }) => {
  const { value: draft } = useSignal(
    new Draft<CouponTerms>(coupon ? termsOf(coupon) : NEW, coupon?.version ?? 0),
  );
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
    if (coupon) await change(coupon.coupon_id, body);
    else await call("POST /v1/admin/coupons", { body, key });
    await onDone();
  };
  return (
    <Deed
      title={coupon ? coupon.code : t("add_coupon")}
      act={coupon ? t("change") : t("add_coupon")}
      done={t("coupon_saved")}
      words={SETTING_WORDS}
      waits={draft.value.value.code.length < 3 || lacksPayer(draft.value.value)}
      onDo={save}
    >
      <Others of={draft.others.value} />
      <Named draft={draft} />
      <Fields of={draft.value.value} names={LIMITS} onChange={(members) => draft.set(members)} />
      <Bounds draft={draft} isOld={coupon !== undefined} />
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
      <Field
        label={t("code")}
        value={code}
        hint={t("code_hint")}
        maxLength={40}
        invalid={/[^\p{L}\p{N}_-]/u.test(code.value.trim()) ? t("code_hint") : undefined}
        onInput={read}
      />
      <OneOf
        chips
        label={t("gives")}
        value={kindOf(terms)}
        options={(["percent", "fixed", "free_delivery"] as const).map((value) => ({
          value,
          text: say("gives", value),
        }))}
        onChange={(kind) => draft.set({ gives: FIRST[kind] })}
      />
      <Worth terms={terms} onChange={(gives) => draft.set({ gives })} />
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
  const { first_order: isFirst, payer, disabled: isOff } = draft.value.value;
  return (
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
        onChange={(restaurants) => draft.set({ restaurants })}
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

type Gift = { terms: CouponTerms; onChange: (gives: CouponTerms["gives"]) => void };

const Worth = ({ terms: { gives }, onChange }: Gift) => {
  if (gives === "free_delivery") return null;
  if ("fixed" in gives) {
    return (
      <Fields
        of={gives.fixed}
        names={["amount"]}
        onChange={({ amount = 0 }) => onChange({ fixed: { amount } })}
      />
    );
  }
  return (
    <Fields
      of={gives.percent}
      names={["millionths", "up_to"]}
      onChange={(members) => onChange({ percent: { ...gives.percent, ...members } })}
    />
  );
};
