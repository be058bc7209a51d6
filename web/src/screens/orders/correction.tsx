/** Dialog that corrects an order. If the total changes, it shows the new one and asks again. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { isRefused } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { drawKey } from "../../core/api/requests.ts";
import { type Amount, money } from "../../core/format.ts";
import type { Order, OrderPatch, Payment, PaymentShown, Receipt } from "../../core/schema.ts";
import { t as fix } from "../../core/texts/corrections/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Steady } from "../../ui/forms/steady.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { toast } from "../../ui/layout/toast.tsx";
/** Way to get a card for a higher total. Only customers have one. */
export type CardSource = {
  /** Shows the choice of a card, or the bank's confirmation. `retry` repeats the correction. */
  show: (
    attempt: PaymentShown | undefined,
    retry: () => Promise<void>,
    giveUp: () => void,
  ) => ComponentChildren;
  read: () => Promise<Payment | undefined>;
};

export type Correcting = {
  order: Order;
  card?: CardSource;
  onChange: () => unknown;
  onClose: () => void;
};

type CorrectionSheet<Body> = Correcting & {
  title: string;
  act: string;
  /** Content of the request. `undefined` while there is nothing to send. */
  body: Body | undefined;
  send: (
    body: Body & Pick<OrderPatch, "expected_total" | "payment">,
    key: string,
  ) => Promise<unknown>;
  children: ComponentChildren;
  /** True if a higher total must wait for the customer's answer. */
  asks?: boolean;
  /** False if closing the dialog loses no input. */
  isTyped?: boolean;
};

/** Refuses or withdraws the change that waits for the customer, and shows a problem. */
export const refuseChange = ({ order_id, proposed_change }: Order): Promise<unknown> =>
  call("POST /v1/order/{order_id}/proposed-change", {
    path: { order_id },
    body: { accept: false, revision: proposed_change?.revision ?? 0 },
  }).catch((error) => toast({ text: explain(error).text, kind: "bad" }));

/** Answers so far to one content of the dialog. */
type Progress = {
  content: string;
  key: string;
  total?: Amount;
  payment?: Payment;
  tooLow?: { attempt?: PaymentShown };
  problem?: string;
};

const learnt = (error: unknown, hasCard: boolean): Partial<Progress> => {
  const refusal =
    isRefused(error) && error.failure.kind === "refused" ? error.failure.problem : undefined;
  if (refusal?.code === "price_changed") return { total: (refusal.receipt as Receipt).total };
  if (refusal?.code !== "payment_too_low") {
    const { text, fields } = explain(error);
    return { problem: [...new Set([text, ...Object.values(fields)])].join(" ") };
  }
  return hasCard
    ? { tooLow: { attempt: refusal.payment as PaymentShown | undefined } }
    : { problem: fix("card_of_customer") };
};

export const CorrectionSheet = <Body,>(props: CorrectionSheet<Body>) => {
  const { order, card, title, act, body, send, onChange, onClose, children } = props;
  const last = useSignal<Progress | undefined>();
  const content = JSON.stringify(body);
  const state = last.value?.content === content ? last.value : undefined;
  const isDone = useRef(false);
  const attempt = async () => {
    if (!body || isDone.current) return;
    const known = last.peek()?.content === content ? last.peek() : undefined;
    const next: Progress = { content, key: drawKey(), ...known, problem: undefined };
    if (next.tooLow && (next.tooLow.attempt?.state ?? "failed") === "failed") {
      next.payment = await card?.read();
      next.key = drawKey();
      if (!next.payment) return;
    }
    try {
      await send({ ...body, expected_total: next.total?.amount, payment: next.payment }, next.key);
      isDone.current = true;
      await onChange();
      onClose();
    } catch (error) {
      last.value = { ...next, ...learnt(error, card !== undefined) };
    }
  };
  // The bank's form and the order's stream can both report the answer.
  const sending = useRef(Promise.resolve());
  const submit = () => {
    sending.current = sending.current.then(attempt, attempt);
    return sending.current;
  };
  const waiting = order.payments?.find(
    (it) => it.payment_id === state?.tooLow?.attempt?.payment_id,
  );
  const isAnswered = waiting?.state === "authorized" || waiting?.state === "failed";
  // A customer who has paid at their bank takes the change for done.
  useEffect(() => {
    if (isAnswered && state?.tooLow?.attempt?.state !== "failed") void submit();
  }, [isAnswered, waiting?.payment_id]);
  const giveUp = () => {
    last.value = state && { ...state, tooLow: {} };
  };
  const total = state?.total && money(state.total);
  const asks = props.asks && (state?.total?.amount ?? 0) > order.receipt.total.amount;
  const foot = (
    <div class="stack grow">
      {state?.problem && (
        <p class="problem" role="alert">
          {state.problem}
        </p>
      )}
      {total && (
        <p class="strong" role="status">
          {fix("new_total", { total, before: money(order.receipt.total) })}
        </p>
      )}
      <Steady key={total}>
        <Button kind="main" wide disabled={!body} onPress={submit}>
          {total ? fix(asks ? "propose" : "agree", { total }) : act}
        </Button>
      </Steady>
    </div>
  );
  return (
    <Sheet
      title={title}
      onClose={onClose}
      foot={foot}
      changed={props.isTyped ?? body !== undefined}
    >
      {state?.tooLow ? card?.show(state.tooLow.attempt, submit, giveUp) : children}
    </Sheet>
  );
};
