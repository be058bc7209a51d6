/**
 * Ways to pay. The server stores ids of saved cards at the payment gateway, but does not return
 * them. So an order with a saved card is paid with the default card. Tips and repeated payments
 * must name the card. This device remembers the ids of cards that were entered on it.
 */

import { call } from "../../core/api/nodes.ts";
import { small } from "../../core/device/device.ts";
import { account } from "../../core/login/session.ts";
import type { Payment, PaymentMethodRequest, SavedPaymentMethod } from "../../core/schema.ts";

/** Way to pay an order: cash, a saved card or a new one. */
export type Means =
  | { kind: "cash" }
  | { kind: "local"; payment: Payment }
  | { kind: "saved"; card: SavedPaymentMethod }
  | { kind: "new"; card: PaymentMethodRequest; keep: boolean };

/** Option in the list of ways to pay. */
export type MeansChoice =
  "cash" | "card" | `test:${TestCard}` | `saved:${string}` | `local:${string}`;

type Names = { account: string; of: Record<string, string> };
const NAME = "cards";

const names = (): Record<string, string> => {
  const kept = small.read<Names>(NAME);
  return kept && kept.account === account.peek() ? kept.of : {};
};

/** Saves a card for later orders, and stores its id on the device. */
export const saveCard = async (card: PaymentMethodRequest, key?: string) => {
  const saved = await call("POST /v1/me/payment-methods", { body: card, key });
  const of = { ...names(), [saved.payment_method_id]: card.token };
  small.write(NAME, { account: account.peek() ?? "", of });
  return saved;
};

const LATER = "card-to-save";
type Later = { order_id: string; card: PaymentMethodRequest };

/**
 * Saves a new card after the bank has accepted it for the order or tip with this id. Without a
 * card, none is saved.
 */
export const saveWhenPaid = (order_id: string, card: PaymentMethodRequest | undefined) => {
  if (card) small.write(LATER, { order_id, card } satisfies Later);
  else small.forget(LATER);
};

/**
 * Saves the card after the bank has accepted this order. The id of the order is used as key, so
 * that the request can be repeated.
 */
export const savePaidCard = async (order_id: string): Promise<void> => {
  const later = small.read<Later>(LATER);
  if (later?.order_id !== order_id) return;
  small.forget(LATER);
  // If saving fails, the customer must enter the card again for a later order.
  await saveCard({ ...later.card, default: true }, `card-${order_id}`).catch(() => undefined);
};

/** Makes this card the default, so that an order that names no card is paid with it. */
export const preferCard = async ({
  payment_method_id: id,
  default: isDefault,
}: SavedPaymentMethod) => {
  if (!isDefault) await call("PUT /v1/me/payment-methods/{id}/default", { path: { id } });
};

/** Payment for a request. `undefined` if this device does not know the id of the card. */
export const paymentOf = (means: Means): Payment | undefined => {
  if (means.kind === "cash") return { method: "cash" };
  if (means.kind === "local") return means.payment;
  if (means.kind === "new") {
    const { method, token } = means.card;
    return means.keep ? { method, token } : { method, token, save_card: false };
  }
  const token = names()[means.card.payment_method_id];
  return token ? { method: means.card.method, token } : undefined;
};

export type TestCard = "accepted" | "confirmed" | "declined";

/** Cards of payment gateways for tests, which move no money. */
export const TEST_CARDS: Record<TestCard, PaymentMethodRequest> = {
  accepted: { method: "card", token: "tok_visa", brand: "visa", last_four: "4242" },
  confirmed: { method: "card", token: "tok_3ds", brand: "visa", last_four: "3184" },
  declined: { method: "card", token: "tok_declined", brand: "visa", last_four: "0002" },
};

/**
 * Test cards that a gateway accepts. The embedded gateway has no card that needs a confirmation.
 */
export const testCardsOf = (gateway: string): TestCard[] =>
  gateway === "sandbox" ? ["accepted", "confirmed", "declined"] : ["accepted", "declined"];
