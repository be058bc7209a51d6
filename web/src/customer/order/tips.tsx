/** Tips after an order: sends them, and follows each until the bank has paid or declined it. */

import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { CallError, isRefused } from "../../core/api/call-error.ts";
import { answer, call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { drawKey } from "../../core/api/requests.ts";
import { inCurrency, money } from "../../core/format.ts";
import type { Order, PaymentShown } from "../../core/schema.ts";
import { t } from "../../core/texts/customer-order/index.ts";
import { now } from "../../core/time/clock.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Icon } from "../../ui/icon.tsx";
import { type Means, paymentOf, savePaidCard, saveWhenPaid } from "../pay/cards.ts";
import { takesCards, useWallet, Ways } from "../pay/means.tsx";
import { orderOf } from "./live.ts";
import { Confirm, declineOf } from "./pay-again.tsx";
import { openUntil } from "./progress.ts";

/** Time between two requests for an open tip. The stream of an order ends with the order. */
const LOOK_MS = 2_000;

const KINDS = {
  paying: "warm",
  confirm: "warm",
  paid: "good",
  unpaid: "bad",
  disputed: "plain",
} as const;
const STAGES: Record<string, keyof typeof KINDS> = {
  action_required: "confirm",
  captured: "paid",
  failed: "unpaid",
  voiding: "unpaid",
  voided: "unpaid",
  disputed: "disputed",
  lost: "disputed",
};
const stageOf = ({ state, unowed }: PaymentShown) => STAGES[unowed ? "voided" : state] ?? "paying";

const reload = ({ order_id }: Order) =>
  orderOf(order_id).refresh(() => answer("GET /v1/order/{order_id}", { path: { order_id } }));

/** Returns whether the order can get a tip now. That needs a card. */
export const mayTip = (order: Order): boolean => takesCards() && openUntil(order).tips(now());

/** Explains why a tip was not accepted. */
export const explainTip = (error: unknown): string => {
  if (error instanceof CallError && error.failure.kind === "refused") {
    const { minimum, errors } = error.failure.problem;
    if (typeof minimum === "number")
      return t("tip_at_least", { amount: money(inCurrency(minimum)) });
    if (errors?.[0]?.pointer === "/tips") return t("tips_used_up");
  }
  return explain(error).text;
};

/** Returns a wallet, and a function that pays a tip from it. That returns whether it was sent. */
export const useTipping = (order: Order) => {
  const wallet = useWallet({ named: true });
  // A request without an answer is repeated with its key and its card, so that it counts once.
  const open = useRef<{ key: string; means?: Means }>({ key: drawKey() });
  const send = async (amount: number, to?: PaymentShown["tip_for"]): Promise<boolean> => {
    open.current.means ??= await wallet.ready();
    const { key, means } = open.current;
    const payment = means && paymentOf(means);
    if (!(means && payment)) return false;
    try {
      const { payment_id } = await call("POST /v1/order/{order_id}/tip", {
        path: { order_id: order.order_id },
        body: { amount, to: to ?? (order.courier_id ? "courier" : "kitchen"), payment },
        key,
      });
      if (means.kind === "new" && means.keep) saveWhenPaid(payment_id, means.card);
    } catch (error) {
      if (isRefused(error)) open.current = { key };
      throw error;
    }
    open.current = { key: drawKey() };
    await reload(order);
    return true;
  };
  return { wallet, send };
};

export const Tips = ({ order }: { order: Order }) => {
  const tips = (order.payments ?? []).filter(({ tip_for }) => tip_for);
  const isOpen = tips.map(stageOf).some((stage) => stage === "paying" || stage === "confirm");
  useEffect(() => {
    if (!isOpen) return;
    const timer = setInterval(() => document.hidden || reload(order), LOOK_MS);
    return () => clearInterval(timer);
  }, [isOpen, order.order_id]);
  if (tips.length === 0) return null;
  return (
    <ul class="card stack" aria-label={t("tips")}>
      {tips.map((tip) => (
        <Tip key={tip.payment_id} order={order} tip={tip} isLast={tip === tips.at(-1)} />
      ))}
    </ul>
  );
};

type Given = { order: Order; tip: PaymentShown };

const Tip = ({ order, tip, isLast }: Given & { isLast: boolean }) => {
  const stage = stageOf(tip);
  useEffect(() => {
    if (stage === "paid") void savePaidCard(tip.payment_id);
  }, [stage]);
  return (
    <li class="stack">
      <p class="side wrap" role="status">
        <span class="grow">{t("tip_of", { amount: money(tip.amount) })}</span>
        <Badge kind={KINDS[stage]}>{t(`tip_${stage}`)}</Badge>
      </p>
      {stage === "confirm" && tip.action_url && (
        <Confirm
          of={tip}
          hint={t("tip_confirm_hint")}
          waits={!isLast}
          onChange={() => reload(order)}
        />
      )}
      {stage === "unpaid" && isLast && mayTip(order) && <TipAgain order={order} tip={tip} />}
    </li>
  );
};

const TipAgain = ({ order, tip }: Given) => {
  const { wallet, send } = useTipping(order);
  const problem = useSignal<string | undefined>();
  const pay = async () => {
    problem.value = undefined;
    await send(tip.amount.amount, tip.tip_for).catch((error: unknown) => {
      problem.value = explainTip(error);
    });
  };
  return (
    <>
      <p>{declineOf(tip)}</p>
      <Ways wallet={wallet} />
      {problem.value && (
        <p class="problem" role="alert">
          <Icon name="alert" />
          {problem.value}
        </p>
      )}
      <Button wide onPress={pay}>
        {t("pay_amount", { amount: money(tip.amount) })}
      </Button>
    </>
  );
};
