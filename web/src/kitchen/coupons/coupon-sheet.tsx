/** Dialog for a coupon or an offer of the restaurant: discount, dishes, times and limits. */

import { useSignal } from "@preact/signals";
import { explain } from "../../core/api/problems.ts";
import { timeZone } from "../../core/format.ts";
import type { Coupon, CouponTerms } from "../../core/schema.ts";
import { c } from "../../core/texts/kitchen-coupons/index.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { t } from "../../core/texts/offer-form/index.ts";
import { NumberField } from "../../screens/number-field.tsx";
import {
  Discount,
  Dishes,
  newOffer,
  Templates,
  type TermFields,
  Times,
} from "../../screens/offers/fields.tsx";
import { discountOf } from "../../screens/offers/words.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { Problem } from "../board/problem.tsx";
import { AMOUNT_MOST } from "../manage/amount.ts";
import { lastDayFault } from "../manage/last-day.ts";
import { boundsOfDate, dateAt } from "../manage/period.ts";
import { menu } from "../menu/menu.ts";
import { useTried } from "../tried.ts";
import { saveCoupon, whyNotSaved } from "./coupons.ts";

const CODE = /^[\p{L}\p{N}_-]{3,40}$/u;
const TEN_PERCENT = { percent: { millionths: 100_000 } };
const POSITIVE = { least: 1, most: AMOUNT_MOST };
const LIMITS = [
  ["per_person", "count"],
  ["total", "count"],
  ["budget", "money"],
] as const;

/** `coupon` is `undefined` for a new one. With `isOffer`, that needs no code. */
export type Opened = { coupon?: Coupon; isOffer?: boolean };

export const CouponSheet = ({ coupon, isOffer, onClose }: Opened & { onClose: () => void }) => {
  const changes = useSignal<Partial<CouponTerms>>(
    coupon ? {} : isOffer ? newOffer() : { per_person: 1 },
  );
  const code = useText(coupon?.code ?? changes.value.code);
  const terms = { gives: TEN_PERCENT, ...coupon, ...changes.value, code: code.value.trim() };
  const put = (changed: Partial<CouponTerms>) => {
    changes.value = { ...changes.value, ...changed };
  };
  const [isTried, showFaults] = useTried();
  const taken = useSignal<string | undefined>();
  const problem = useSignal<string | undefined>();
  const save = async () => {
    if (!CODE.test(terms.code)) return showFaults();
    problem.value = undefined;
    try {
      const { gives, minimum = 0 } = terms;
      await saveCoupon({ ...changes.value, code: terms.code, gives, minimum }, coupon);
      onClose();
    } catch (error) {
      if (!isOffer && explain(error).fields["/code"]) taken.value = terms.code;
      else problem.value = whyNotSaved(error);
      showFaults();
    }
  };
  const malformed = isTried && !CODE.test(terms.code) ? c("code_hint") : undefined;
  return (
    <Sheet
      aside
      title={titleOf({ coupon, isOffer })}
      onClose={onClose}
      foot={
        <Button kind="main" large wide onPress={save}>
          {m("save")}
        </Button>
      }
    >
      <Problem text={problem.value} />
      <p class="soft">{c("own_cost")}</p>
      {isOffer && <Templates terms={terms} onChange={put} />}
      {!coupon && !isOffer && (
        <Field
          label={c("code")}
          hint={c("code_hint")}
          value={code}
          autocomplete="off"
          invalid={taken.value === terms.code ? c("code_taken") : malformed}
        />
      )}
      <Discount terms={terms} onChange={put} unlimited={c("no_limit")} />
      {terms.gives === "free_delivery" && <p class="soft">{c("free_hint")}</p>}
      <Reach terms={terms} onChange={put} />
      <Limits terms={terms} onChange={put} />
      <Days terms={terms} onChange={put} />
    </Sheet>
  );
};

const titleOf = ({ coupon, isOffer }: Opened): string => {
  if (coupon) return coupon.automatic ? discountOf(coupon) : coupon.code;
  return isOffer ? t("add") : c("add");
};

/** Dishes and hours of an offer, or whether everybody sees a coupon's code. */
const Reach = ({ terms, onChange }: TermFields) => {
  const dishes = menu.content().value;
  return terms.automatic ? (
    <>
      {dishes && <Dishes terms={terms} onChange={onChange} menu={dishes} />}
      <Times terms={terms} onChange={onChange} />
    </>
  ) : (
    <Switch
      label={c("public")}
      detail={c("public_hint")}
      on={terms.public ?? false}
      onChange={(on) => onChange({ public: on })}
    />
  );
};

const Limits = ({ terms, onChange }: TermFields) => (
  <>
    <NumberField
      label={c("minimum")}
      unit="money"
      most={AMOUNT_MOST}
      empty={c("no_limit")}
      value={terms.minimum}
      onChange={(minimum) => onChange({ minimum: minimum ?? undefined })}
    />
    {LIMITS.map(([name, unit]) => (
      <NumberField
        key={name}
        {...POSITIVE}
        label={c(name)}
        unit={unit}
        empty={c("no_limit")}
        value={terms[name]}
        onChange={(limit) => onChange({ [name]: limit })}
      />
    ))}
  </>
);

const Days = ({ terms: { from, until }, onChange }: TermFields) => {
  const zone = timeZone();
  const first = useText(from ? dateAt(Date.parse(from), zone) : "");
  const last = useText(until ? dateAt(Date.parse(until) - 1, zone) : "");
  return (
    <>
      <Field
        optional
        type="date"
        label={m("first_day")}
        value={first}
        onInput={(day) => onChange({ from: day ? boundsOfDate(day, zone).from : null })}
      />
      <Field
        optional
        type="date"
        label={m("last_day")}
        value={last}
        invalid={lastDayFault(first.value, last.value)}
        onInput={(day) => onChange({ until: day ? boundsOfDate(day, zone).to : null })}
      />
    </>
  );
};
