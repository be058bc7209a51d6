/** Connects the fields of the payment page to the entries that are kept with the basket. */

import { account, me } from "../../core/login/session.ts";
import { checkoutOf, putCheckout } from "../basket-changes.ts";
import type { Checkout } from "../baskets.ts";
import { ownOrders } from "../order/orders.ts";

/** Value that a field reads and writes. A signal is one, too. */
export type Entry<T> = { value: T };
type Entries = Checkout & { phone: string; recipient: string };

/** Returns the entries. Number and name begin as those of the last order, or of the account. */
export const entriesOf = (id: string): Entries => {
  const kept = checkoutOf(id);
  const last = ownOrders().value?.data.find(({ phone }) => phone);
  return {
    ...kept,
    phone: kept.phone ?? last?.phone ?? me.value?.phone ?? "",
    recipient: kept.recipient ?? last?.recipient ?? me.value?.name ?? "",
  };
};

/** Returns an entry whose changes are stored at once. */
export const entryOf = <Key extends keyof Entries>(id: string, key: Key): Entry<Entries[Key]> => ({
  get value() {
    return entriesOf(id)[key];
  },
  set value(value) {
    putCheckout(id, { [key]: value });
  },
});

/** Returns whether the earlier orders are known as far as they will be. Rows wait for that to open. */
export const hasOwnOrders = (): boolean =>
  !account.value || ownOrders().value !== undefined || ownOrders().error !== undefined;
