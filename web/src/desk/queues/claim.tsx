/** Page for deciding about a complaint. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { claimed } from "../../core/food/refunds.ts";
import { money, time } from "../../core/format.ts";
import type { Claim } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { NumberField } from "../../screens/number-field.tsx";
import { Photo } from "../../screens/photo.tsx";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { useText } from "../../ui/forms/field.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { FaultChoice, useFault } from "../order/fault.tsx";
import { pageOf } from "../pages.ts";
import { Deed, Explanation, Reason } from "../parts/deed.tsx";
import { openOver } from "../parts/over.ts";
import { shortOf } from "../parts/short.ts";
import { may, mayJudge } from "../rights.ts";

const isOpen = ({ state }: Claim) => state === "open" || state === "contested";

type One = { claim: Claim; onDone: () => unknown };

export const ClaimCard = ({ claim, onDone }: One) => {
  const { claim_id, order_id, kind, text, answer, decision, amount, fault, photos } = claim;
  return (
    <article class="card stack">
      <header class="side wrap">
        <h2 class="grow">
          {say("claim", kind)} · {t("asks_for", { amount: money(claimed(claim)) })}
        </h2>
        <Badge kind={claim.state === "contested" ? "warm" : "plain"}>
          {say("claim_state", claim.state)}
        </Badge>
      </header>
      {text && (
        <blockquote>
          <bdi>{text}</bdi>
        </blockquote>
      )}
      {may("support") && photos.length > 0 && (
        <div class="side wrap">
          {photos.map((hash) => (
            <Photo
              key={hash}
              name={hash}
              label={t("photo_of", { number: shortOf(order_id) })}
              read={() => call("GET /v1/images/{hash}", { path: { hash }, query: { width: 640 } })}
            />
          ))}
        </div>
      )}
      {answer && (
        <p>
          <span class="soft">{t("kitchen_says")}:</span> <bdi>{answer}</bdi>
        </p>
      )}
      {claim.answer_by && isOpen(claim) && (
        <p class="soft small">{t("answer_by", { time: time(claim.answer_by) })}</p>
      )}
      {amount && fault && (
        <p>
          <b>{money(amount)}</b> · {t("borne_by", { who: say("fault", fault) })}
        </p>
      )}
      {decision && (
        <p>
          <span class="soft">{t("decision")}:</span> <bdi>{decision}</bdi>
        </p>
      )}
      <footer class="side wrap">
        {isOpen(claim) && mayJudge("support", claim) && (
          <Button
            label={`${t("decide")}: ${shortOf(order_id)}`}
            onPress={() => openOver(<SettleDeed key={claim_id} claim={claim} onDone={onDone} />)}
          >
            {t("decide")}
          </Button>
        )}
        <a href={pageOf(order_id)}>{t("to_order", { number: shortOf(order_id) })}</a>
      </footer>
    </article>
  );
};

const SettleDeed = ({ claim, onDone }: One) => {
  const { claim_id: id, asked, to_voucher: share } = claim;
  const refills = useSignal(true);
  const typed = useSignal(asked.amount);
  const fault = useFault();
  const [reason, explanation] = [useText(), useText()];
  const amount = { ...asked, amount: typed.value };
  const who = fault.value;
  // A voucher has paid for all of these dishes, so a yes needs no amount.
  const refill = share && asked.amount === 0 && t("refill_voucher", { amount: money(share) });
  const onlyRefills = Boolean(refill) && refills.value && amount.amount === 0;
  const isNo = amount.amount === 0 && !onlyRefills;
  const losesPay = !isNo && (who === "restaurant" || who === "courier");
  const settle = async (key: string) => {
    const told = losesPay ? explanation.value : undefined;
    const body = {
      amount: amount.amount,
      fault: who ?? "platform",
      reason: reason.value,
      explanation: told,
      to_voucher: onlyRefills || undefined,
    };
    await call("POST /v1/admin/claims/{id}/settle", { path: { id }, body, key });
    await onDone();
  };
  return (
    <Deed
      title={say("claim", claim.kind)}
      what={isNo ? t("settle_no") : t("settle_what", { amount: money(claimed(claim)) })}
      act={
        isNo
          ? t("refuse")
          : (onlyRefills && refill) || t("refund_amount", { amount: money(amount) })
      }
      bad={isNo}
      done={t("decided")}
      waits={!(who && reason.value.trim())}
      onDo={settle}
    >
      {refill ? (
        <Switch
          label={refill}
          on={refills.value}
          onChange={(on) => {
            refills.value = on;
          }}
        />
      ) : (
        <NumberField
          label={t("amount")}
          unit="money"
          value={typed.value}
          onChange={(value) => {
            typed.value = value ?? 0;
          }}
          hint={t("zero_refuses")}
        />
      )}
      {share && !refill && <p>{t("claimed_share", { amount: money(share) })}</p>}
      <FaultChoice value={fault} />
      <Reason value={reason} hint={t("reason_for_all")} />
      {losesPay && <Explanation value={explanation} />}
    </Deed>
  );
};
