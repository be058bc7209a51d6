/** The wallets and local methods that customers can choose, and the trial of Stripe. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { CallError } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import type { PaymentTrial, WayToPay } from "../../core/schema.ts";
import { t as ways } from "../../core/texts/desk-paying/index.ts";
import { RefusalNote } from "../../screens/shops/parts.tsx";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { Fresh } from "../parts/fresh.tsx";
import { said } from "../parts/said.ts";
import { may } from "../rights.ts";

const KINDS = { passed: "good", failed: "bad", skipped: "plain", waits: "warm" } as const;

/** Returns the reason of a refusal, in Stripe's words if it has given any. */
const reasonOf = (error: unknown) =>
  (error instanceof CallError &&
    error.failure.kind === "refused" &&
    error.failure.problem.detail) ||
  said(error);

const Method = ({ of, onChange }: { of: WayToPay; onChange: () => void }) => {
  const state = useSignal<{ wanted?: boolean; problem?: string }>({});
  const change = async (is_on: boolean) => {
    state.value = { wanted: is_on };
    await call("PUT /v1/admin/payment-methods/{type}", {
      path: { type: of.type },
      body: { is_on },
      slow: true,
    }).then(onChange, (error: unknown) => {
      state.value = { problem: reasonOf(error) };
    });
  };
  const { wanted = of.is_on, problem } = state.value;
  useEffect(() => {
    state.value = {};
  }, [of.is_on]);
  return (
    <div>
      <Switch
        label={of.name}
        detail={ways.find(`flow_${of.flow}`)}
        on={wanted}
        disabled={!may("operator") || wanted !== of.is_on}
        onChange={change}
      />
      <RefusalNote text={problem} />
    </div>
  );
};

export const Trial = () => {
  const state = useSignal<Partial<PaymentTrial> & { problem?: string }>({});
  const start = async () => {
    state.value = {};
    state.value = await call("POST /v1/admin/payments/trial", { slow: true }).catch(
      (error: unknown) => ({ problem: reasonOf(error) }),
    );
  };
  return (
    <section class="card stack" aria-label={ways("trial")}>
      <h2>{ways("trial")}</h2>
      <p class="soft">{ways("trial_about")}</p>
      <Button onPress={start}>{ways("start")}</Button>
      <RefusalNote text={state.value.problem} />
      <ul class="stack" aria-live="polite">
        {state.value.steps?.map(({ step, result, detail }) => (
          <li key={step}>
            <p class="side">
              <b class="grow">{ways(step)}</b>
              <Badge kind={KINDS[result]}>{ways(result)}</Badge>
            </p>
            {result === "waits" && (
              <a href={detail} target="_blank" rel="noreferrer">
                {ways("fill_in")}
              </a>
            )}
            {result === "failed" && (
              <p class="small" lang="en">
                {detail}
              </p>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
};

export const PayingPage = () => {
  const revision = useSignal(0);
  return (
    <div class="money-pair">
      <section class="card stack">
        <h2>{ways("methods")}</h2>
        <p class="soft">{ways("methods_about")}</p>
        <Fresh read={() => call("GET /v1/admin/payment-methods")} revision={revision.value}>
          {({ methods }) =>
            methods.map((it) => (
              <Method key={it.type} of={it} onChange={() => void revision.value++} />
            ))
          }
        </Fresh>
      </section>
      {may("operator") && <Trial />}
    </div>
  );
};
