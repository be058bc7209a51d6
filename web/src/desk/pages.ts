/** The pages of this app and their addresses. */

import { router } from "../core/router.ts";

export const pages = router("/desk/", {
  now: "",
  find: "find",
  account: "account",
  orders: "orders",
  order: "orders/:id",
  plans: "plans",
  hours: "plans/hours",
  worked: "plans/worked",
  queues: "queues",
  queue: "queues/:part",
  people: "people",
  list: "people/:part",
  person: "people/account/:id",
  work: "people/work/:id",
  money: "money",
  finance: "money/:part",
  run: "money/runs/:id",
  cities: "cities",
  city: "city",
  part: "city/:part",
});

/** Address of the page for an id of an order, person, restaurant or courier. */
export const pageOf = (id: string): string | undefined => {
  if (id.startsWith("ord_")) return pages.to("order", { id });
  if (id.startsWith("acc_")) return pages.to("person", { id });
  if (id.startsWith("res_") || id.startsWith("cou_")) return pages.to("work", { id });
  return undefined;
};
