/** Changes to an order that is being cooked, which a kitchen or a customer tells by phone. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { list, minutes } from "../../core/format.ts";
import type { Order, Substitution } from "../../core/schema.ts";
import { t as desk } from "../../core/texts/desk/index.ts";
import { t } from "../../core/texts/desk-order/index.ts";
import { now } from "../../core/time/clock.ts";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Deed } from "../parts/deed.tsx";

type Change = {
  title: string;
  what: string;
  /** True if the order waits for this answer. */
  isWaiting?: boolean;
  options: { text: string; detail?: string; send: () => Promise<unknown> }[];
};

const DELAYS = [5, 10, 15, 20, 30];
const pathOf = ({ restaurant_id: id, order_id }: Order) => ({ id, order_id });

const delayOf = (order: Order): Change => ({
  title: t("delay"),
  what: desk("answer_what"),
  options: DELAYS.map((more) => ({
    text: `+${minutes(more)}`,
    send: () => {
      const from = Math.max(order.ready_at ? Date.parse(order.ready_at) : 0, now());
      const body = { ready_at: new Date(from + more * 60_000).toISOString() };
      return call("POST /v1/restaurant/{id}/order/{order_id}/delay", { path: pathOf(order), body });
    },
  })),
});

const soldOutOf = (order: Order): Change => ({
  title: t("sold_out"),
  what: desk("answer_what"),
  options: order.receipt.lines.map(({ quantity, title }, line) => ({
    text: `${quantity} × ${title}`,
    send: () =>
      call("POST /v1/restaurant/{id}/order/{order_id}/substitution", {
        path: pathOf(order),
        body: { line, instead: "remove" },
      }),
  })),
});

const answerOf = ({ order_id, receipt }: Order, proposal: Substitution): Change => {
  const { line, instead, new_allergens: added, revision } = proposal;
  const send = (answer: "accept" | "cancel_line" | "cancel_order") => () =>
    call("POST /v1/order/{order_id}/substitution", {
      path: { order_id },
      body: { answer, revision },
    });
  const options: Change["options"] = [
    { text: t("leave_out"), send: send("cancel_line") },
    { text: desk("cancel_order"), send: send("cancel_order") },
  ];
  if (instead) {
    const names = list(added.map((one) => t.find(`allergen_${one}`) ?? one));
    options.unshift({
      text: t("take_instead", { dish: `${instead.quantity} × ${instead.title}` }),
      detail: names && t("new_allergens", { names }),
      send: send("accept"),
    });
  }
  const what = t("for_customer_what", { dish: receipt.lines[line]?.title ?? "" });
  return { title: t("for_customer"), what, options };
};

export const changesOf = (order: Order): Change[] => {
  const isCooking = order.state === "accepted" || order.state === "preparing";
  const changes = isCooking ? [delayOf(order)] : [];
  if (order.substitution) changes.push({ ...answerOf(order, order.substitution), isWaiting: true });
  else if (isCooking) changes.push(soldOutOf(order));
  return changes;
};

export const ChangeDeed = ({
  title,
  what,
  options,
  onDone,
}: Change & { onDone: () => unknown }) => {
  const chosen = useSignal<string | undefined>();
  const send = async () => {
    await options[Number(chosen.value)]?.send();
    await onDone();
  };
  return (
    <Deed
      title={title}
      what={what}
      act={title}
      done={desk("answered")}
      waits={!chosen.value}
      onDo={send}
    >
      <OneOf
        bare
        label={title}
        value={chosen.value}
        options={options.map(({ text, detail }, at) => ({ value: `${at}`, text, detail }))}
        onChange={(value) => {
          chosen.value = value;
        }}
      />
    </Deed>
  );
};
