/**
 * Complaints about the restaurant. They can be accepted, or rejected with a reason. Without an
 * answer the customer gets the refund.
 */

import { useSignal } from "@preact/signals";
import { answer, call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { contentOf, useContent } from "../../core/api/store.ts";
import { claimed } from "../../core/food/refunds.ts";
import { ago, date, money } from "../../core/format.ts";
import type { Claim, Order, Page_Claim } from "../../core/schema.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { Paged } from "../../screens/paged.tsx";
import { Badge } from "../../ui/badge.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { numberOf } from "../board/view.ts";
import { here } from "../shift/tablet.ts";
import "./cards.css";

const PAGE = 30;

const read = (cursor?: string) =>
  answer("GET /v1/restaurant/{id}/claims", { path: here(), query: { limit: PAGE, cursor } });
export const claimsName = (): string => `claims/${here().id}`;

/** Loads the list again, after an answer or an event. */
export const refreshClaims = (): Promise<void> =>
  contentOf<Page_Claim>(claimsName()).refresh(() => read());

export const ClaimsPage = () => (
  <Paged<Claim, Page_Claim> name={claimsName()} read={read}>
    {(claims) =>
      claims.length === 0 ? (
        <Empty icon="check" title={m("no_claims")}>
          {m("no_claims_hint")}
        </Empty>
      ) : (
        <ul class="cards">
          {claims.map((claim) => (
            <ClaimCard key={claim.claim_id} claim={claim} />
          ))}
        </ul>
      )
    }
  </Paged>
);

const BADGES: Record<string, "good" | "warm" | "bad" | "plain"> = {
  open: "bad",
  contested: "warm",
  settled: "good",
};

const ClaimCard = ({ claim }: { claim: Claim }) => {
  const isContesting = useSignal(false);
  const problem = useSignal<string | undefined>();
  const give = async () => {
    problem.value = await reply(claim, { accept: true });
  };
  const { state, text, photos, answer: said, decision } = claim;
  return (
    <li class="card stack">
      <div class="side wrap">
        <h2 class="grow">
          {m.find(`claim_${claim.kind}`) ?? claim.kind} · {numberOf(claim)}
        </h2>
        <Badge kind={BADGES[state] ?? "plain"}>{m.find(`claim_is_${state}`) ?? state}</Badge>
      </div>
      <p class="soft">{date(claim.made_at)}</p>
      {claim.lines.length > 0 && <Lines claim={claim} />}
      {text && (
        <blockquote>
          <bdi>{text}</bdi>
        </blockquote>
      )}
      {photos.length > 0 && <p class="soft">{m("claim_photos", { count: photos.length })}</p>}
      {said && (
        <p>
          {m("you_said")} <bdi>{said}</bdi>
        </p>
      )}
      {decision && (
        <p>
          {m("support_said")} <bdi>{decision}</bdi>
        </p>
      )}
      {problem.value && <p class="problem">{problem.value}</p>}
      {state === "open" && (
        <div class="side wrap">
          <Button kind="main" onPress={give}>
            {m("give_back", { amount: money(claimed(claim)) })}
          </Button>
          <Button
            onPress={() => {
              isContesting.value = true;
            }}
          >
            {m("contest")}
          </Button>
          {claim.answer_by && (
            <span class="soft">{m("answer_by", { time: ago(claim.answer_by) })}</span>
          )}
        </div>
      )}
      {isContesting.value && (
        <ContestSheet
          claim={claim}
          onClose={() => {
            isContesting.value = false;
          }}
        />
      )}
    </li>
  );
};

const reply = async (
  claim: Claim,
  body: { accept: boolean; text?: string },
): Promise<string | undefined> => {
  try {
    const path = { ...here(), claim_id: claim.claim_id };
    await call("POST /v1/restaurant/{id}/claims/{claim_id}/answer", { path, body });
    await refreshClaims();
    return undefined;
  } catch (error) {
    return explain(error).text;
  }
};

/** Dishes that a complaint is about. The complaint contains their positions on the receipt. */
const Lines = ({ claim }: { claim: Claim }) => {
  const { order_id } = claim;
  const order = useContent<Order>(`order/${order_id}`, () =>
    answer("GET /v1/order/{order_id}", { path: { order_id } }),
  );
  const lines = order.value?.receipt.lines;
  if (!lines) return null;
  return (
    <ul class="strong">
      {claim.lines.map(({ line, quantity }) => (
        <li key={line}>
          {quantity}× <bdi>{lines[line]?.title}</bdi>
        </li>
      ))}
    </ul>
  );
};

const ContestSheet = ({ claim, onClose }: { claim: Claim; onClose: () => void }) => {
  const text = useText();
  const problem = useSignal<string | undefined>();
  const send = async () => {
    problem.value = text.value.trim()
      ? await reply(claim, { accept: false, text: text.value.trim() })
      : m("reason_missing");
    if (!problem.value) onClose();
  };
  return (
    <Sheet
      title={m("contest")}
      onClose={onClose}
      foot={
        <Button kind="main" large wide onPress={send}>
          {m("send")}
        </Button>
      }
    >
      <Field
        label={m("what_happened")}
        hint={m("contest_hint")}
        lines={4}
        maxLength={2000}
        value={text}
        problem={problem.value}
      />
    </Sheet>
  );
};
