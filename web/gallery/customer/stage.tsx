/** Shows a page of the customer app with stored data. The fake server answers its requests. */

import { nameDevice, small } from "../../src/core/device/device.ts";
import { startSession } from "../../src/core/login/session.ts";
import type { BasketLine } from "../../src/core/schema.ts";
import { recallBaskets } from "../../src/customer/baskets.ts";
import { Page } from "../../src/customer/page.tsx";
import { pages } from "../../src/customer/pages.ts";
import { recallWish, type Wish } from "../../src/customer/wish.ts";
import { loadCity } from "../../src/screens/city.ts";
import { recallAvoided } from "../../src/screens/dishes/avoid.ts";
import { placeAt } from "../../tests/stand-in/streets.ts";

export const HOME: Wish = {
  fulfilment: "delivery",
  door: { street: "Calle del Faro 12", unit: "2B", label: "Casa", point: placeAt(120, 80) },
};
/** Address to which no restaurant delivers. */
export const OUT_OF_RANGE: Wish = {
  fulfilment: "delivery",
  door: { street: "Boya 7", point: { lat: 43.9, lng: -5.9 } },
};

type Stage = {
  /** Path of the page after `/app/`. */
  path: string;
  wish?: Wish;
  /** Lines in the basket of `restaurant`. */
  basket?: BasketLine[];
  restaurant?: string;
  isLoggedOut?: boolean;
};

const ACCOUNT = "ana@example.org";

const logIn = () => {
  const ends_at = Date.now() + 3_600_000;
  const tokens = { access: `access-${ACCOUNT}`, refresh: `refresh-${ACCOUNT}`, ends_at };
  small.write("login", { account_id: ACCOUNT, ...tokens });
  const who = { account_id: ACCOUNT, name: "Ana Prieto", contact: ACCOUNT, restaurants: [] };
  small.write("me", who);
};

let isSet = false;
export const Stage = ({ path, wish, basket, restaurant = "res_1", isLoggedOut }: Stage) => {
  if (!isSet) {
    isSet = true;
    nameDevice("gallery");
    if (!isLoggedOut) logIn();
    if (wish) small.write("wish", wish);
    const of = { restaurant_id: restaurant, name: "Ramen del Puerto", changed_at: Date.now() };
    if (basket) small.write("baskets", { [restaurant]: { ...of, lines: basket } });
    startSession();
    recallWish();
    recallBaskets();
    recallAvoided();
    void loadCity();
    pages.go(`/app/${path}`, "replace");
  }
  return <Page />;
};
