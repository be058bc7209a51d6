/** Head of each page, with its title, a back button, and a button for one action. */

import type { ComponentChildren } from "preact";
import { contentOf } from "../core/api/store.ts";
import type { Order } from "../core/schema.ts";
import { t as companyText } from "../core/texts/company/index.ts";
import { t } from "../core/texts/customer/index.ts";
import { shared } from "../core/texts/shared/index.ts";
import { FindHead } from "./find/find.tsx";
import { OnceLoaded } from "./from-later.tsx";
import { home, only, pages } from "./pages.ts";
import { restaurantOf } from "./restaurant.ts";

export type Head = {
  title: string;
  head?: ComponentChildren;
  tools?: ComponentChildren;
  back?: { href: string };
  /** Whether the page is a step towards an order. On a phone it then has no menu at the bottom. */
  isStep?: boolean;
  /** Whether the page uses the full width. */
  full?: boolean;
};

const MINE = {
  addresses: "addresses",
  cards: "cards",
  messages: "messages",
  logins: "logins",
  data: "my_data",
} as const;

const ofOrder = (id: string, title: string): Head => {
  const { value } = contentOf<Order>(`order/${id}`);
  return {
    title: value?.restaurant_name ?? title,
    back: { href: only ? home() : pages.to("orders") },
    isStep: true,
  };
};

export const headOf = (place: typeof pages.now.value): Head => {
  const { name } = place;
  switch (name) {
    case "find":
      return { title: t("find"), head: <FindHead /> };
    case "orders":
      return { title: t("orders") };
    case "me":
      return { title: t("me") };
    case "decision":
    case "decisions":
      return { title: companyText("decisions") };
    case "ranking":
      return { title: companyText(name) };
    case "lost":
      return { title: shared("page_unknown") };
    case "menu": {
      const { id } = place.values;
      const title = restaurantOf(id).value?.name ?? t("menu");
      return {
        title,
        tools: <OnceLoaded>{(later) => <later.MenuTools id={id} />}</OnceLoaded>,
        back: only === id ? undefined : { href: home() },
        isStep: true,
      };
    }
    case "pay": {
      const { id } = place.values;
      const title = restaurantOf(id).value?.name ?? t("basket");
      return { title, back: { href: pages.to("menu", { id }) }, isStep: true };
    }
    case "order":
      return { ...ofOrder(place.values.id, t("order")), full: true };
    case "tracking":
    case "carrying":
    case "paid":
      return { title: t("order"), isStep: true };
    case "help":
    case "rate": {
      const { id } = place.values;
      const title = name === "help" ? t("help") : t("how_was_it");
      return { title, back: { href: pages.to("order", { id }) }, isStep: true };
    }
    default:
      return { title: t(MINE[name]), back: { href: pages.to("me") } };
  }
};
