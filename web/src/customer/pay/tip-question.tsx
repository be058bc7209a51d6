/** Second question before a tip that is larger than its order, which is often a typing error. */

import { useSignal } from "@preact/signals";
import { inCurrency, money } from "../../core/format.ts";
import { t } from "../../core/texts/customer-order/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";

type Asked = { amount: string; total: string; resolve: (isMeant: boolean) => void };

/** Returns the dialog, which the page must render, and the function that asks if it is needed. */
export const useTipQuestion = () => {
  const asked = useSignal<Asked | undefined>();
  const isMeant = (tip: number, total: number) =>
    new Promise<boolean>((resolve) => {
      if (tip <= total) resolve(true);
      else
        asked.value = { amount: money(inCurrency(tip)), total: money(inCurrency(total)), resolve };
    });
  const answer = (yes: boolean) => () => {
    asked.value?.resolve(yes);
    asked.value = undefined;
  };
  const sheet = asked.value && (
    <Sheet
      title={t("tip_question", { amount: asked.value.amount })}
      onClose={answer(false)}
      foot={
        <>
          <Button wide onPress={answer(true)}>
            {t("tip_meant")}
          </Button>
          <Button kind="main" wide onPress={answer(false)}>
            {t("tip_change")}
          </Button>
        </>
      }
    >
      <p>{t("tip_above_order", { total: asked.value.total })}</p>
    </Sheet>
  );
  return { isMeant, sheet };
};
