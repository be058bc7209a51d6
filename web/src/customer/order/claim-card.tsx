/** Card with the state of a complaint. */

import { claimed, hasFailedRefund } from "../../core/food/refunds.ts";
import { day, money, time } from "../../core/format.ts";
import type { Claim, Order } from "../../core/schema.ts";
import { t } from "../../core/texts/customer-order/index.ts";
import { Badge } from "../../ui/badge.tsx";

const KINDS = { open: "warm", contested: "warm", settled: "good", refused: "bad" } as const;

/** Describes the state of a complaint in one sentence. */
const standing = (claim: Claim): string => {
  const { state, answer_by: until, amount, to_voucher: share, refund_id } = claim;
  if (state === "open" && until) {
    const by = { day: day(until), time: time(until) };
    return t("claim_open", { ...by, amount: money(claimed(claim)) });
  }
  if (share && refund_id && amount?.amount === 0) return t("to_voucher", { amount: money(share) });
  if (state === "settled" && amount) return t("claim_settled", { amount: money(amount) });
  return state === "refused" ? t("claim_refused") : t("claim_contested");
};

export const ClaimCard = ({ claim, order }: { claim: Claim; order: Order }) => {
  const { state, kind, lines, answer, decision } = claim;
  const dishes = lines.flatMap(({ line }) => order.receipt.lines[line]?.title ?? []).join(", ");
  const hasFailed = hasFailedRefund(claim, order.refunds);
  return (
    <section class="card stack">
      <div class="side">
        <h2 class="grow">{t.find(`wrong_${kind}`) ?? kind}</h2>
        <Badge kind={hasFailed ? "warm" : (KINDS[state as keyof typeof KINDS] ?? "plain")}>
          {hasFailed ? t("refund_failed") : (t.find(`claim_is_${state}`) ?? state)}
        </Badge>
      </div>
      {dishes && (
        <p class="soft">
          <bdi>{dishes}</bdi>
        </p>
      )}
      <p>{hasFailed ? t("claim_refund_failed") : standing(claim)}</p>
      {answer && (
        <p class="reply soft">
          <b>{order.restaurant_name}:</b> <bdi>{answer}</bdi>
        </p>
      )}
      {decision && (
        <p class="reply soft">
          <bdi>{decision}</bdi>
        </p>
      )}
    </section>
  );
};
