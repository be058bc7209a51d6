import { untracked } from "@preact/signals";
import { Manage } from "../../src/kitchen/manage/manage.tsx";
import { pages } from "../../src/kitchen/pages.ts";
import { fridayOrders } from "../../tests/stand-in/kitchen/orders.ts";
import type { States } from "../states.ts";
import { atWork, TABLET } from "./made-up.tsx";

/** Shows the page of this address with sample data. */
export const at = (address: string) => () => {
  untracked(() => {
    atWork({ orders: fridayOrders() });
    if (location.pathname !== address) pages.go(address, "replace");
  });
  return <Manage />;
};

const states: States = {
  title: "Manage",
  alone: true,
  touch: "large",
  size: TABLET,
  states: {
    all: at(pages.to("manage")),
    "sold out": at(pages.to("stock")),
    menu: at(pages.to("menu")),
    questions: at(pages.to("questions")),
    file: at(pages.to("file")),
    hours: at(pages.to("hours")),
    coupons: at(pages.to("coupons")),
    past: at(pages.to("past")),
    claims: at(pages.to("claims")),
    reviews: at(pages.to("reviews")),
    sales: at(pages.to("sales")),
    earnings: at(pages.to("earnings")),
    quality: at(pages.to("quality")),
    people: at(pages.to("people")),
    tablet: at(pages.to("tablet")),
  },
};
export default states;
