/** Orders that others ended. Each stays on every page until somebody confirms it. */

import { explain } from "../../core/api/problems.ts";
import type { Order } from "../../core/schema.ts";
import { t } from "../../core/texts/kitchen/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { cancellations, confirmEnds, dishLine, endingOf, whyEnded } from "./ended.ts";
import { numberOf } from "./view.ts";

const confirm = (ended: Order[]) =>
  confirmEnds(ended).catch((error: unknown) => toast({ text: explain(error).text, kind: "bad" }));

export const Cancellations = () => {
  const ended = cancellations.content().value ?? [];
  if (ended.length === 0) return null;
  return (
    <div class="cancellations">
      {ended.map((order) => (
        <div key={order.order_id} class="bar bad">
          <div class="grow">
            <p>
              {t("order", { number: numberOf(order) })} · {endingOf(order)}
            </p>
            <p class="small">
              <bdi>{dishLine(order)}</bdi>
            </p>
            <p class="small">
              {t("stop_order")} {whyEnded(order)}
            </p>
          </div>
          <Button onPress={() => confirm([order])}>{t("got_it")}</Button>
        </div>
      ))}
      {ended.length > 1 && <Button onPress={() => confirm(ended)}>{t("confirm_all")}</Button>}
    </div>
  );
};
