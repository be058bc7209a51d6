/** Dialog for a coupon of the restaurant: code, discount, days and limits. */

import { useSignal } from "@preact/signals";
import { explain } from "../../core/api/problems.ts";
import { decimalsOf, timeZone } from "../../core/format.ts";
import type { Coupon, CouponGives, CouponTerms } from "../../core/schema.ts";
import { c } from "../../core/texts/kitchen-coupons/index.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { NumberField } from "../../screens/number-field.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { Problem } from "../board/problem.tsx";
import { AMOUNT_MOST, currency } from "../manage/amount.ts";
import { lastDayFault } from "../manage/last-day.ts";
import { boundsOfDate, dateAt } from "../manage/period.ts";
import { useTried } from "../tried.ts";
import { saveCoupon, whyNotSaved } from "./coupons.ts";

const CODE = /^[\p{L}\p{N}_-]{3,40}$/u;
const KINDS = ["percent", "fixed", "free_delivery"] as const;
const TEN_PERCENT = { percent: { millionths: 100_000 } };
const WHOLE = 1_000_000;
const POSITIVE = { least: 1, most: AMOUNT_MOST };
const LIMITS = [
  ["per_person", "count"],
  ["total", "count"],
  ["budget", "money"],
] as const;

export const CouponSheet = ({ coupon, onClose }: { coupon?: Coupon; onClose: () => void }) => {
  const code = useText(coupon?.code);
  const changes = useSignal<Partial<CouponTerms>>(coupon ? {} : { per_person: 1 });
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
      if (explain(error).fields["/code"]) taken.value = terms.code;
      else problem.value = whyNotSaved(error);
      showFaults();
    }
  };
  const malformed = isTried && !CODE.test(terms.code) ? c("code_hint") : undefined;
  return (
    <Sheet
      aside
      title={coupon?.code ?? c("add")}
      onClose={onClose}
      foot={
        <Button kind="main" large wide onPress={save}>
          {m("save")}
        </Button>
      }
    >
      <Problem text={problem.value} />
      <p class="soft">{c("own_cost")}</p>
      {!coupon && (
        <Field
          label={c("code")}
          hint={c("code_hint")}
          value={code}
          autocomplete="off"
          invalid={taken.value === terms.code ? c("code_taken") : malformed}
        />
      )}
      <Discount gives={terms.gives} onChange={(gives) => put({ gives })} />
      <Switch
        label={c("public")}
        detail={c("public_hint")}
        on={terms.public ?? false}
        onChange={(on) => put({ public: on })}
      />
      <Limits terms={terms} onChange={put} />
      <Days terms={terms} onChange={put} />
    </Sheet>
  );
};

const Discount = (props: { gives: CouponGives; onChange: (gives: CouponGives) => void }) => {
  const { gives, onChange } = props;
  const percent = typeof gives === "object" && "percent" in gives && gives.percent;
  const fixed = typeof gives === "object" && "fixed" in gives && gives.fixed;
  const usual = {
    percent: TEN_PERCENT,
    fixed: { fixed: { amount: 2 * 10 ** decimalsOf(currency()) } },
    free_delivery: "free_delivery",
  } as const;
  return (
    <>
      <div class="wrapped">
        <OneOf
          chips
          label={c("kind")}
          value={percent ? "percent" : fixed ? "fixed" : "free_delivery"}
          options={KINDS.map((value) => ({ value, text: c(value) }))}
          onChange={(kind) => onChange(usual[kind])}
        />
      </div>
      {percent && (
        <>
          <NumberField
            label={c("discount")}
            unit="percent"
            least={1}
            most={WHOLE}
            value={percent.millionths}
            onChange={(share) => onChange({ percent: { ...percent, millionths: share ?? 0 } })}
          />
          <NumberField
            {...POSITIVE}
            label={c("up_to")}
            unit="money"
            empty={c("no_limit")}
            value={percent.up_to}
            onChange={(up_to) => onChange({ percent: { ...percent, up_to } })}
          />
        </>
      )}
      {fixed && (
        <NumberField
          {...POSITIVE}
          label={c("discount")}
          unit="money"
          value={fixed.amount}
          onChange={(amount) => onChange({ fixed: { amount: amount ?? 0 } })}
        />
      )}
      {gives === "free_delivery" && <p class="soft">{c("free_hint")}</p>}
    </>
  );
};

type TermFields = { terms: CouponTerms; onChange: (changed: Partial<CouponTerms>) => void };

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
