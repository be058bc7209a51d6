/** Rules against fraud, each with the value from which it applies and its weight. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { isRefused } from "../../core/call-error.ts";
import { count, decimalsOf, inCurrency } from "../../core/format.ts";
import { call } from "../../core/nodes.ts";
import type { FraudRule, RuleSet } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-city/index.ts";
import { say } from "../../core/texts/desk-terms/index.ts";
import { Button } from "../../ui/button.tsx";
import { OneOf } from "../../ui/choice.tsx";
import { useText } from "../../ui/field.tsx";
import { Skeleton } from "../../ui/skeleton.tsx";
import { Deed, Reason } from "../parts/deed.tsx";
import { Draft } from "../parts/draft.ts";
import { Fields } from "../parts/fields.tsx";
import { useTold } from "../parts/live.ts";
import { openOver } from "../parts/over.ts";
import { said } from "../parts/said.ts";
import { Table } from "../parts/table.tsx";
import { may } from "../rights.ts";
import { Others } from "./others.tsx";

const LIMITS: (keyof RuleSet)[] = ["review_from", "deny_from", "review_s"];

export const Rules = () => {
  const draft = useSignal<Draft<RuleSet> | undefined>(undefined);
  const problem = useSignal<string | undefined>(undefined);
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
    <div class="terms">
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
      <RuleTable rules={set.rules} isFixed={isFixed} onChange={(rules) => draft.set({ rules })} />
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

const RuleTable = ({ rules, isFixed, onChange }: Listed) => {
  const change = (rule: FraudRule, members: Partial<FraudRule>) =>
    onChange(rules.map((one) => (one === rule ? { ...one, ...members } : one)));
  const { currency } = inCurrency(0);
  const isAmount = (rule: FraudRule) => rule.signal === "new_account_total";
  return (
    <Table
      label={t("rules")}
      rows={rules.map((rule, at) => ({ rule, at }))}
      keyOf={({ at }) => `${at}`}
      columns={[
        {
          text: t("rule"),
          width: 3,
          show: ({ rule }) => say("signal", rule.signal) + (isAmount(rule) ? ` (${currency})` : ""),
        },
        {
          text: t("from_number"),
          width: "9rem",
          show: ({ rule }) => (
            <Cell
              label={t("from_number")}
              value={rule.at_least}
              scale={isAmount(rule) ? 10 ** decimalsOf(currency) : 1}
              disabled={isFixed}
              onChange={(at_least) => change(rule, { at_least })}
            />
          ),
        },
        {
          text: t("worth"),
          width: "7rem",
          show: ({ rule }) => (
            <Cell
              label={t("worth")}
              value={rule.points}
              disabled={isFixed}
              onChange={(points) => change(rule, { points })}
            />
          ),
        },
      ]}
    />
  );
};

type Cell = {
  label: string;
  value: number;
  /** Value of a typed 1, such as 100 for an amount in cents. */
  scale?: number;
  disabled: boolean;
  onChange: (value: number) => void;
};

const Cell = ({ label, value, scale = 1, disabled, onChange }: Cell) => (
  <input
    class="cell number"
    type="number"
    min={0}
    aria-label={label}
    value={value / scale}
    step={1 / scale}
    disabled={disabled}
    onChange={({ currentTarget }) => {
      if (currentTarget.validity.valid)
        onChange(Math.round(currentTarget.valueAsNumber * scale) || 0);
    }}
  />
);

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
        effect.value = said(error);
      },
    );
  }, []);
  return (
    <Deed
      title={t("put_in_force")}
      what={effect.value}
      act={t("put_in_force")}
      done={t("in_force")}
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
