/** Dialog for rejecting or cancelling an order. One tap selects the reason. */

import { useSignal } from "@preact/signals";
import type { Order } from "../../core/schema.ts";
import { t } from "../../core/texts/kitchen/index.ts";
import { AnyOf } from "../../ui/forms/any-of.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { into } from "../into.ts";
import { takeOff } from "../stock/stock.ts";
import { sayFinally } from "./orders.ts";
import { numberOf } from "./view.ts";

const REJECT = [
  "busy",
  "out_of_stock",
  "closing_early",
  "equipment",
  "cannot_read_note",
  "too_far",
  "other",
] as const;
const CANCEL = ["out_of_stock", "too_slow", "restaurant_closed", "duplicate"] as const;
type Reason = (typeof REJECT)[number] | (typeof CANCEL)[number];

export const RejectSheet = ({ order, onClose }: { order: Order; onClose: () => void }) => {
  const isNew = order.state === "placed";
  const missing = useSignal<string[] | undefined>();

  const end = (reason: Reason) => {
    onClose();
    return sayFinally(order, { status: isNew ? "rejected" : "cancelled", reason });
  };
  const choose = (reason: Reason) => {
    if (reason !== "out_of_stock") return end(reason);
    const { lines } = order.receipt;
    // If the order has only one dish, the missing dish need not be selected.
    missing.value = lines.length === 1 ? lines.map(({ dish_id: id }) => id) : [];
    return undefined;
  };
  const endWithout = async () => {
    if (await end("out_of_stock")) await takeOff(missing.value ?? []);
  };
  const title = t(isNew ? "reject" : "cancel_order", { number: numberOf(order) });
  if (missing.value) {
    const dishes = new Map(order.receipt.lines.map(({ dish_id: id, title }) => [id, title]));
    return (
      <Sheet
        title={t("what_is_out")}
        onClose={onClose}
        foot={
          <Button kind="bad" large wide onPress={endWithout}>
            {title}
          </Button>
        }
      >
        <AnyOf
          bare
          label={t("what_is_out")}
          values={missing.value}
          options={[...dishes].map(([value, text]) => ({ value, text: <bdi>{text}</bdi> }))}
          onChange={into(missing)}
        />
        <p class="soft">{t("out_until_morning")}</p>
      </Sheet>
    );
  }
  return (
    <Sheet title={title} onClose={onClose}>
      <p class="soft">{t(isNew ? "reject_hint" : "cancel_hint")}</p>

      {(isNew ? REJECT : CANCEL).map((reason) => (
        <Button key={reason} large wide onPress={() => choose(reason)}>
          {t(`because_${reason}`)}
        </Button>
      ))}
    </Sheet>
  );
};
