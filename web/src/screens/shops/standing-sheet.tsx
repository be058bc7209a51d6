/** The form that sets up or changes a standing delivery. */

import { useRef } from "preact/hooks";
import { call } from "../../core/api/nodes.ts";
import { list, money } from "../../core/format.ts";
import type { StandingDelivery, StandingRule } from "../../core/schema.ts";
import { t } from "../../core/texts/regulars/index.ts";
import { t as shop } from "../../core/texts/shops/index.ts";
import { AnyOf } from "../../ui/forms/any-of.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Field } from "../../ui/forms/field.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { Fold } from "../../ui/layout/fold.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { NumberField } from "../number-field.tsx";
import { stillMeant } from "../second-thoughts.ts";
import { type CallerDraft, CallerFields, draftAddress, isNamed, useCaller } from "./caller.tsx";
import { RefusalNote, refusalText, useAnswer, useFields, useSending } from "./parts.tsx";
import { MoreFields } from "./request-sheet.tsx";
import { DAYS, dateName, dayName, effectsOf, nameOf, putRule } from "./standing.ts";

type Draft = CallerDraft &
  Omit<StandingRule, "address" | "recipient" | "phone" | "arrive_between"> & {
    from: string;
    to: string;
  };
type Editing = { of: Draft; set: (change: Partial<Draft>) => void };

const draftOf = (rule?: StandingRule): Draft => {
  if (!rule) return { phone: "", recipient: "", days: DAYS.slice(0, 5), from: "", to: "" };
  const { address, arrive_between, ...rest } = rule;
  const [from = "", to = ""] = arrive_between.replace("24:00", "00:00").split("-");
  return {
    ...rest,
    ...address,
    phone: rule.phone ?? "",
    recipient: rule.recipient ?? "",
    from,
    to,
  };
};

const ruleOf = (draft: Draft): StandingRule | undefined => {
  const { lines: _, point: __, door_note: ___, from, to, phone, recipient, ...rest } = draft;
  const address = draftAddress(draft);
  if (!(address && from && to && rest.days.length > 0)) return undefined;
  const named = { phone: phone || undefined, recipient: recipient || undefined };
  return { ...rest, ...named, address, arrive_between: `${from}-${to}` };
};

type StandingSheet = {
  id: string;
  old?: StandingDelivery;
  /** Called after each change, with what it has done to booked deliveries. */
  onChanged: (effects: string[]) => void;
  onClose: () => void;
};

export const StandingSheet = ({ id, old, onChanged, onClose }: StandingSheet) => {
  const first = useRef(draftOf(old?.rule));
  const [{ of, round, isChecked, follows }, setAll] = useFields({
    of: first.current,
    round: 0,
    isChecked: false,
    follows: true,
  });
  const latest = useRef(of);
  latest.current = of;
  const set = (change: Partial<Draft>) => {
    latest.current = { ...latest.current, ...change };
    setAll({ of: latest.current });
  };
  const { problem, send } = useSending();
  const known = useCaller(id, of);
  const quote = useAnswer(of.point && { point: of.point, size: of.size }, ({ point, size }) =>
    call("POST /v1/restaurant/{id}/delivery-quotes", {
      path: { id },
      body: { address: { point, lines: "-" }, size },
    }),
  );
  const booked = follows ? "update" : "keep";
  const running = old?.dates.filter(
    (it) => it.state && !["completed", "cancelled"].includes(it.state),
  );
  const save = (goesOn: boolean) => async (key: string) => {
    const body = ruleOf(of);
    setAll({ isChecked: true });
    // An operator who cannot read the recipient leaves it as it is.
    if (!(body && (isNamed(of) || (old && !old.rule.recipient)))) return;
    const saved = await (old
      ? putRule(id, old, body, booked)
      : call("POST /v1/restaurant/{id}/standing-deliveries", { path: { id }, body, key }));
    onChanged(effectsOf(nameOf(saved), saved.booked));
    const failure = saved.dates.find((it) => it.failure);
    toast(
      failure
        ? { text: t("failed", { day: dateName(failure.date) }), kind: "bad" }
        : { text: shop("saved"), kind: "good" },
    );
    if (!goesOn) return onClose();
    const { days, from, to, ready_at, first_day, last_day, skipped, proof } = of;
    first.current = { ...draftOf(), days, from, to, ready_at, first_day, last_day, skipped, proof };
    setAll({ of: first.current, round: round + 1, isChecked: false });
  };
  const remove = async (rule: StandingDelivery) => {
    onClose();
    if (!(await stillMeant(t("will_remove")))) return;
    await call("DELETE /v1/restaurant/{id}/standing-deliveries/{standing_id}", {
      path: { id, standing_id: rule.standing_id },
      query: { booked },
      keepalive: true,
    }).then(
      (ended) => onChanged(effectsOf(nameOf(rule), ended.booked)),
      (error) => toast({ text: refusalText(error), kind: "bad" }),
    );
  };
  const foot = (
    <div class="stack grow">
      <RefusalNote text={problem} />
      {quote.value && <p>{t("each", { fee: money(quote.value.fee) })}</p>}
      {running && running.length > 0 && (
        <Switch
          label={t("follows", { days: list(running.map((it) => dateName(it.date))) })}
          on={follows}
          onChange={(follows) => setAll({ follows })}
        />
      )}
      <div class="side wrap">
        <Button kind="main" onPress={() => send(save(false))}>
          {shop("save")}
        </Button>
        {!old && <Button onPress={() => send(save(true))}>{t("save_next")}</Button>}
      </div>
    </div>
  );
  return (
    <Sheet
      title={old ? nameOf(old) : t("add")}
      onClose={onClose}
      foot={foot}
      changed={of !== first.current}
      wide
    >
      <div class="stack" key={round}>
        <CallerFields of={of} known={known} hasDoor isChecked={isChecked} onChange={set} />
      </div>
      <div class="stack" key={`when ${round}`}>
        <WeekFields of={of} set={set} isChecked={isChecked} />
        <NumberField
          label={shop("cash")}
          unit="money"
          value={of.cash_to_collect}
          empty={shop("none")}
          onChange={(cash_to_collect) => set({ cash_to_collect })}
        />
        <MoreFields of={of} set={set} />
        <PeriodFields of={of} set={set} />
        {old && (
          <Button kind="bad" onPress={() => remove(old)}>
            {t("remove")}
          </Button>
        )}
      </div>
    </Sheet>
  );
};

const WeekFields = ({ of, set, isChecked }: Editing & { isChecked: boolean }) => (
  <>
    <AnyOf
      chips
      label={t("days")}
      values={of.days}
      options={DAYS.map((value) => ({ value, text: dayName(value) }))}
      onChange={(days) => set({ days })}
    />
    <RefusalNote text={isChecked && of.days.length === 0 ? t("no_days") : undefined} />
    <div class="side wrap">
      {(["from", "to"] as const).map((end) => (
        <Field
          key={end}
          type="time"
          label={shop(`window_${end}`)}
          value={{ value: of[end] }}
          problem={isChecked && !of[end] ? shop("required") : undefined}
          onInput={(text) => set({ [end]: text })}
        />
      ))}
    </div>
  </>
);

const PeriodFields = ({ of, set }: Editing) => {
  const [{ day }, setDay] = useFields({ day: "" });
  const skipped = of.skipped ?? [];
  const skip = () => {
    set({ skipped: [...new Set([...skipped, day])].sort((a, b) => a.localeCompare(b)) });
    setDay({ day: "" });
  };
  return (
    <Fold title={t("period")} opens={skipped.length > 0}>
      {(["ready_at", "first_day", "last_day"] as const).map((name) => (
        <Field
          key={name}
          optional
          type={name === "ready_at" ? "time" : "date"}
          label={t(name)}
          value={{ value: of[name] ?? "" }}
          onInput={(text) => set({ [name]: text || undefined })}
        />
      ))}
      <Field
        optional
        type="date"
        label={shop("day")}
        value={{ value: day }}
        onInput={(day) => setDay({ day })}
      />
      <Button disabled={!day} onPress={skip}>
        {t("skip")}
      </Button>
      {skipped.map((it) => (
        <Button
          key={it}
          icon="close"
          onPress={() => set({ skipped: skipped.filter((one) => one !== it) })}
        >
          {t("unskip", { day: dateName(it) })}
        </Button>
      ))}
    </Fold>
  );
};
