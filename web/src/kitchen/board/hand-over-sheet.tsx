/** Dialog for handing over an order. The person who picks it up must say its number. */

import { useSignal } from "@preact/signals";
import { money } from "../../core/format.ts";
import type { Order } from "../../core/schema.ts";
import { t } from "../../core/texts/kitchen/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { PinPad } from "../../ui/forms/pin-pad.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { into } from "../into.ts";
import { say } from "./orders.ts";
import { Problem } from "./problem.tsx";
import { Allergies, Dishes } from "./ticket.tsx";
import { ageToCheck, numberOf } from "./view.ts";

const DIGITS = 6;

export const HandOverSheet = ({ order, onClose }: { order: Order; onClose: () => void }) => {
  const pin = useSignal("");
  const problem = useSignal<string | undefined>();
  const age = ageToCheck(order);
  const isAgeChecked = useSignal(false);
  const close = async (status: "handed_over" | "no_show") => {
    const said = status === "handed_over" ? { status, pin: pin.value } : { status };
    problem.value = await say(order, said);
    pin.value = "";
    if (!problem.value) onClose();
  };
  return (
    <Sheet
      title={t("hand_over_order", { number: numberOf(order) })}
      onClose={onClose}
      foot={
        <Button kind="quiet" wide onPress={() => close("no_show")}>
          {t("nobody_came")}
        </Button>
      }
    >
      <Allergies order={order} />
      <Dishes lines={order.receipt.lines} allergies={order.allergies} />
      {order.payment_state === "cash_due" && (
        <p class="asked">
          {t("to_pay")} <b class="number">{money(order.receipt.total)}</b>
        </p>
      )}
      {age > 0 && (
        <Switch
          label={t("age_checked", { age })}
          detail={t("age_hint")}
          on={isAgeChecked.value}
          onChange={into(isAgeChecked)}
        />
      )}
      {age > 0 && !isAgeChecked.value ? (
        <Problem text={problem.value} />
      ) : (
        <>
          <p class="strong">{t("ask_for_pin")}</p>
          <PinPad
            label={t("ask_for_pin")}
            length={DIGITS}
            value={pin.value}
            problem={problem.value}
            onChange={(value) => {
              pin.value = value;
              problem.value = undefined;
            }}
            onDone={() => void close("handed_over")}
          />
        </>
      )}
    </Sheet>
  );
};
