/** Choices that are not possible together, or not any more. The customer decides what changes. */

import type { Contents } from "../../core/food/contents.ts";
import { t } from "../../core/texts/checkout/index.ts";
import { checkoutOf } from "../basket-changes.ts";
import { missedTime, wish } from "../wish.ts";
import { choiceOf, hasNoWay, isChoiceGone, takesCards, type Wallet } from "./means.tsx";

/** Returns the text of each conflict. Nothing is ordered while `hasAny` is true. */
export const conflictsOf = (id: string, wallet: Wallet, contents: Contents[]) => {
  const { contactless } = checkoutOf(id);
  const isLeft = contactless && wish().fulfilment === "delivery";
  const isCash = choiceOf(wallet) === "cash";
  const cash =
    isLeft && isCash ? t(takesCards() ? "cash_at_door" : "cash_only_at_door") : undefined;
  const age = isLeft && contents.some((line) => line.age > 0) ? t("age_at_door") : undefined;
  const gone =
    isCash || choiceOf(wallet).startsWith("local:") || !takesCards() ? "method_off" : "card_gone";
  const card = isChoiceGone(wallet) ? t(hasNoWay(wallet) ? "no_way_to_pay" : gone) : undefined;
  return { cash, age, card, hasAny: Boolean(cash ?? age ?? card ?? missedTime()) };
};
