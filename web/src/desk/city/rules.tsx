/** Rules against fraud, each with the value from which it applies and its weight. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { isRefused } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import { count } from "../../core/format.ts";
import type { FraudRule, RuleSet } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-city/index.ts";
import { say } from "../../core/texts/desk-terms/index.ts";
import { NumberField } from "../../screens/number-field.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { useText } from "../../ui/forms/field.tsx";
import { useUnsaved } from "../../ui/forms/unsaved.ts";
import { Skeleton } from "../../ui/skeleton.tsx";
import { Deed, Reason } from "../parts/deed.tsx";
import { Draft } from "../parts/draft.ts";
import { Fields, SETTING_WORDS } from "../parts/fields.tsx";
import { useTold } from "../parts/live.ts";
import { openOver } from "../parts/over.ts";
import { said } from "../parts/said.ts";
import { may } from "../rights.ts";
import { Others } from "./others.tsx";

const LIMITS: (keyof RuleSet)[] = ["review_from", "deny_from", "review_s"];

export const Rules = () => {
  const draft = useSignal<Draft<RuleSet> | undefined>(undefined);
  const problem = useSignal<string | undefined>(undefined);
  useUnsaved(draft.value?.isChanged);
  const load = async () => {
    try {
      const { set, version } = await call("GET /v1/admin/fraud/rules");
      if (draft.value) draft.value.arrive(set, version);
      else draft.value = new Draft(set, version);
    } catch (error) {
      problem.value = said(error);
    }
  };
  useEffect(() => void load(), []);
  useTold({ types: ["fraud.rules_changed"] }, load);
  if (!draft.value) {
    return problem.value ? <p class="problem">{problem.value}</p> : <Skeleton />;
  }
  return <RulesView draft={draft.value} onOld={load} />;
};

type Edited = { draft: Draft<RuleSet>; onOld: () => Promise<void> };

const RulesView = ({ draft, onOld }: Edited) => {
  const { value: set } = draft.value;
  const isFixed = !may("operator");
  return (
    <div class="terms" key={draft.resets.value}>
      <Others of={draft.others.value} />
      <section class="card fields">
        <OneOf
          label={t("mode")}
          value={set.mode}
          options={(["shadow", "enforce"] as const).map((value) => ({
            value,
            text: say("mode", value),
            detail: say("mode_more", value),
            disabled: isFixed,
          }))}
          onChange={(mode) => draft.set({ mode })}
        />
        <OneOf
          label={t("unreviewed")}
          value={set.unreviewed}
          options={(["cancel", "release"] as const).map((value) => ({
            value,
            text: say("unreviewed", value),
            disabled: isFixed,
          }))}
          onChange={(unreviewed) => draft.set({ unreviewed })}
        />
        <Fields
          of={set}
          names={LIMITS}
          disabled={isFixed}
          onChange={(members) => draft.set(members)}
        />
      </section>
      <RuleList rules={set.rules} isFixed={isFixed} onChange={(rules) => draft.set({ rules })} />
      {draft.isChanged && (
        <footer class="foot side wrap">
          <p class="grow">{t("not_saved")}</p>
          <Button kind="quiet" onPress={() => draft.reset()}>
            {t("take_back")}
          </Button>
          <Button kind="main" onPress={() => openOver(<RulesDeed draft={draft} onOld={onOld} />)}>
            {t("put_in_force")}
          </Button>
        </footer>
      )}
    </div>
  );
};

type Listed = { rules: FraudRule[]; isFixed: boolean; onChange: (rules: FraudRule[]) => void };

const RuleList = ({ rules, isFixed, onChange }: Listed) => {
  const change = (rule: FraudRule, members: Partial<FraudRule>) =>
    onChange(rules.map((one) => (one === rule ? { ...one, ...members } : one)));
  return (
    <div class="cards">
      {rules.map((rule, at) => (
        <fieldset key={`${rule.signal}${at}`} class="card rule" disabled={isFixed}>
          <legend class="strong">
            {say("signal", rule.signal)}
            {rule.signal.endsWith("permille") && " (‰)"}
          </legend>
          <NumberField
            label={say("field", "at_least")}
            unit={rule.signal === "new_account_total" ? "money" : "count"}
            value={rule.at_least}
            least={1}
            onChange={(value) => change(rule, { at_least: value ?? 1 })}
          />
          <NumberField
            label={say("field", "points")}
            unit="count"
            value={rule.points}
            least={1}
            onChange={(value) => change(rule, { points: value ?? 1 })}
          />
        </fieldset>
      ))}
    </div>
  );
};

const RulesDeed = ({ draft, onOld }: Edited) => {
  const reason = useText();
  const effect = useSignal<string>(t("put_what"));
  const ask = async (dry_run: boolean) => {
    const headers = { "If-Match": `"${draft.version}"` };
    const query = { dry_run, reason: reason.value || undefined };
    const body = draft.value.peek();
    try {
      return await call("PUT /v1/admin/fraud/rules", { headers, query, body });
    } catch (error) {
      if (isRefused(error, "version_changed")) await onOld();
      throw error;
    }
  };
  useEffect(() => {
    ask(true).then(
      ({ dry_run: tried }) => {
        if (!tried) return;
        const { orders, now, then } = tried;
        effect.value = t("rules_would", {
          count: orders,
          review: count(now.review),
          deny: count(now.deny),
          reviewed: count(then.review),
          denied: count(then.deny),
        });
      },
      (error) => {
        effect.value = said(error, SETTING_WORDS);
      },
    );
  }, []);
  return (
    <Deed
      title={t("put_in_force")}
      what={effect.value}
      act={t("put_in_force")}
      done={t("in_force")}
      words={SETTING_WORDS}
      waits={!reason.value.trim()}
      onDo={async () => {
        await ask(false);
        draft.others.value = [];
        await onOld();
      }}
    >
      <Reason value={reason} />
    </Deed>
  );
};
