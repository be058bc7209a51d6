/** The pages of this app and their addresses. */

import { router } from "../core/router.ts";

export const pages = router("/app/", {
  find: "",
  menu: "r/:id",
  pay: "r/:id/pay",
  order: "order/:id",
  help: "order/:id/help",
  rate: "order/:id/rate",
  tracking: "t/:id/:secret",
  carrying: "c/:id/:secret",
  paid: "paid",
  decision: "d/:id/:secret",
  decisions: "decisions",
  ranking: "ranking",
  orders: "orders",
  me: "me",
  addresses: "me/addresses",
  cards: "me/cards",
  messages: "me/messages",
  logins: "me/logins",
  data: "me/data",
});

const recallOnly = () => {
  const { name, values, query } = pages.now.value;
  const id = name === "menu" && query.has("only") ? values.id : "";
  try {
    if (id || name === "find") sessionStorage.only = id;
    return String(sessionStorage.only ?? "");
  } catch {
    return id;
  }
};

/** The restaurant from whose own page this tab came, and the only one that it shows. Else empty. */
export const only = recallOnly();

/** Address of the first page. */
export const home = () => (only ? pages.to("menu", { id: only }) : pages.to("find"));
