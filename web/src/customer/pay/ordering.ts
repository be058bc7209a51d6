/** Creates an order from the data on the payment page, and handles errors. */

import type { OrderPlaced, Payment, PlaceOrderRequest } from "../../core/schema.ts";
import { loadCity } from "../../screens/city.ts";
import { linesOf } from "../basket-changes.ts";
import { openPlaced } from "../order/ordering.ts";
import { only } from "../pages.ts";
import { allergiesOf } from "./allergies.tsx";
import { answerTo } from "./answers.ts";
import { placeOrder } from "./attempt.ts";
import { buyerOf } from "./buyer.tsx";
import { type Means, paymentOf, preferCard } from "./cards.ts";
import { entriesOf } from "./entries.ts";
import type { Wallet } from "./means.tsx";
import { type Pricing, refusalOf } from "./pricing.ts";

const bodyOf = (id: string, pricing: Pricing): PlaceOrderRequest => {
  const said = entriesOf(id);
  const quote = pricing.quote.peek();
  const isDelivery = quote?.fulfilment === "delivery";
  const tip = isDelivery ? said.tip : 0;
  const allergies = allergiesOf(id);
  const isPutDown = isDelivery && said.contactless;
  return {
    quote_id: quote?.quote_id,
    tip: tip || undefined,
    note: said.note.trim() || undefined,
    allergies: allergies.length > 0 ? allergies : undefined,
    phone: said.phone.trim() || undefined,
    recipient: said.recipient.trim(),
    contactless: isPutDown || undefined,
    pin_at_door: (isDelivery && !isPutDown && said.pin) || undefined,
    from_own_page: only === id || undefined,
    invoice_to: buyerOf(id),
    expected_total: (quote?.receipt.total.amount ?? 0) + tip,
  };
};

/**
 * Payment for the order. A saved card was made the default before, so the server finds it itself.
 */
const paymentFor = (means: Means): Payment | undefined =>
  means.kind === "saved" ? undefined : paymentOf(means);

/**
 * Waits until the order is placed and opens its page. Errors are shown on the payment page. Returns
 * whether the order can be sent again at once, because only its quote had expired and the new price
 * is the same.
 */
const follow = async (
  id: string,
  pricing: Pricing,
  placed: Promise<OrderPlaced>,
): Promise<boolean> => {
  const seen = pricing.quote.peek()?.receipt.total.amount;
  try {
    openPlaced(id, (await placed).order_id);
    return false;
  } catch (error) {
    const problem = refusalOf(error);
    if (!problem) {
      pricing.lost.value = error;
      return false;
    }
    const answer = answerTo(problem, linesOf(id));
    if (answer.about === "placed") {
      openPlaced(id, answer.order_id);
      return false;
    }
    if (answer.about === "means") await loadCity();
    const isOld = answer.about === "price";
    if (!isOld) pricing.refused.value = problem;
    await pricing.refresh();
    return isOld && seen !== undefined && seen === pricing.quote.peek()?.receipt.total.amount;
  }
};

/** Sends the order from this page. */
export const sendOrder = async (id: string, pricing: Pricing, wallet: Wallet) => {
  if (!(pricing.isCurrent && pricing.quote.peek())) return pricing.refresh();
  pricing.refused.value = undefined;
  const means = await wallet.ready();
  if (!means) return;
  try {
    if (means.kind === "saved") await preferCard(means.card);
  } catch (error) {
    pricing.lost.value = error;
    return;
  }
  const send = () => {
    const body = { ...bodyOf(id, pricing), payment: paymentFor(means) };
    const save = means.kind === "new" && means.keep ? means.card : undefined;
    return follow(id, pricing, placeOrder({ restaurant_id: id, body, save }));
  };
  if (await send()) await send();
};
