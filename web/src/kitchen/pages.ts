/** The pages of this app and their addresses. */

import { router } from "../core/router.ts";

export const pages = router("/kitchen/", {
  board: "",
  stock: "stock",
  past: "past",
  couriers: "couriers",
  shop: "shop",
  coupons: "coupons",
  manage: "manage",
  register: "register",
  setup: "setup",
  profile: "profile",
  menu: "menu",
  file: "menu/file",
  questions: "menu/questions",
  hours: "hours",
  claims: "claims",
  reviews: "reviews",
  sales: "sales",
  earnings: "earnings",
  payouts: "payouts",
  papers: "papers",
  quality: "quality",
  decisions: "decisions",
  people: "people",
  integrations: "integrations",
  tablet: "tablet",
  check: "check",
  account: "account",
});
