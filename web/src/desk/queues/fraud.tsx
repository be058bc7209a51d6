/** Orders that may be fraud, with the rules that apply to them. An operator decides about each. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { count, money } from "../../core/format.ts";
import type { Case, DecideRequest } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-city/index.ts";
import { say } from "../../core/texts/desk-terms/index.ts";
import { Badge } from "../../ui/badge.tsx";
import { Countdown } from "../../ui/countdown.tsx";
import { Button, ButtonLink } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { useText } from "../../ui/forms/field.tsx";
import { pageOf, pages } from "../pages.ts";
import { Cards } from "../parts/cards.tsx";
import { Deed, Reason } from "../parts/deed.tsx";
import { useTold } from "../parts/live.ts";
import { openOver } from "../parts/over.ts";
import { useRows } from "../parts/rows.ts";
import { shortOf } from "../parts/short.ts";
import { BanDeed } from "../people/ban.tsx";
import { may, mayJudge } from "../rights.ts";

export const Fraud = () => {
  const state = useSignal<Case["state"]>("open");
  const rows = useRows<Case>(state.value, (cursor) =>
    call("GET /v1/admin/fraud/cases", { query: { state: state.value, cursor, limit: 50 } }),
  );
  const again = () => rows.again();
  useTold({ types: ["fraud."] }, again);
  return (
    <div class="stack">
      <div class="side wrap">
        <OneOf
          chips
          bare
          label={t("which")}
          value={state.value}
          options={(["open", "allowed", "denied", "moot"] as const).map((value) => ({
            value,
            text: say("case", value),
          }))}
          onChange={(value) => {
            state.value = value;
          }}
        />
        <ButtonLink kind="quiet" icon="settings" href={pages.to("part", { part: "rules" })}>
          {t("rules")}
        </ButtonLink>
      </div>
      <Cards of={rows} empty={{ icon: "shield", title: t("no_fraud"), text: t("no_fraud_more") }}>
        {(one) => <FraudCase key={one.case_id} of={one} onDone={again} />}
      </Cards>
    </div>
  );
};

/** Formats the value that a rule has checked, such as an amount. */
const figureOf = ({ signal, value }: Case["hits"][number], currency: string): string => {
  if (signal === "new_account_total") return money({ amount: value, currency });
  if (signal.endsWith("permille")) return `${count(value / 10, 1)} %`;
  return signal.includes("percent") ? `${value} %` : `${value}`;
};

export const FraudCase = ({ of, onDone }: { of: Case; onDone: () => unknown }) => {
  const { order_id, account_id, total, points, hits, state, decide_by, reason, device, card } = of;
  return (
    <article class="card stack">
      <header class="side wrap">
        <h2 class="grow">
          {shortOf(order_id)} · {money(total)}
        </h2>
        <Badge kind={state === "open" ? "warm" : "plain"}>{say("case", state)}</Badge>
        <Badge kind={points >= 80 ? "bad" : "warm"}>{t("points", { count: points })}</Badge>
      </header>
      <ul class="hits">
        {hits.map((hit) => (
          <li key={`${hit.signal}${hit.at_least}`} class="side">
            <b class="number">+{hit.points}</b>
            <span class="grow">{say.find("signal", hit.signal) ?? hit.what}</span>
            <span class="number">{figureOf(hit, total.currency)}</span>
          </li>
        ))}
      </ul>
      {state === "open" && decide_by && (
        <p class="soft">
          {t("decide_by")} <Countdown until={decide_by} urgent_s={120} />
        </p>
      )}
      {reason && (
        <p>
          <span class="soft">{t("reason")}:</span> <bdi>{reason}</bdi>
        </p>
      )}
      <footer class="side wrap">
        {mayJudge("operator", of) && (state === "open" || state === "denied") && (
          <>
            <Decide of={of} decision="allow" onDone={onDone} />
            {state === "open" && <Decide of={of} decision="deny" onDone={onDone} />}
          </>
        )}
        {state !== "denied" && <a href={pageOf(order_id)}>{t("order")}</a>}
        <a href={pageOf(account_id)}>{t("customer")}</a>
        {may("operator") &&
          [device, card].map(
            (mark) =>
              mark && (
                <button
                  key={mark}
                  type="button"
                  class="link"
                  onClick={() => openOver(<BanDeed subject={mark} onDone={onDone} />)}
                >
                  {t(mark === device ? "ban_device" : "ban_card")}
                </button>
              ),
          )}
      </footer>
    </article>
  );
};

type Decided = { of: Case; decision: DecideRequest["decision"]; onDone: () => unknown };

const Decide = ({ of, decision, onDone }: Decided) => {
  const text = say("fraud", decision);
  return (
    <Button
      kind={decision === "deny" ? "bad" : "plain"}
      label={`${text}: ${shortOf(of.order_id)}`}
      onPress={() => openOver(<DecideDeed of={of} decision={decision} onDone={onDone} />)}
    >
      {text}
    </Button>
  );
};

const DecideDeed = ({ of, decision, onDone }: Decided) => {
  const reason = useText();
  const decide = async () => {
    const body = { decision, reason: reason.value };
    await call("POST /v1/admin/fraud/cases/{id}/decide", { path: { id: of.case_id }, body });
    await onDone();
  };
  const isOver = of.state === "denied";
  return (
    <Deed
      title={`${say("fraud", decision)}: ${shortOf(of.order_id)}`}
      what={t(decision === "deny" ? "deny_what" : isOver ? "appeal_what" : "allow_what")}
      act={say("fraud", decision)}
      bad={decision === "deny"}
      done={t("decided")}
      waits={!reason.value.trim()}
      onDo={decide}
    >
      <Reason value={reason} />
    </Deed>
  );
};
