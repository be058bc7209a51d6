/** The pages of this app and their addresses. */

import { router } from "../core/router.ts";

export const pages = router("/courier/", {
  shift: "",
  pay: "pay",
  payouts: "pay/payouts",
  messages: "messages",
  me: "me",
  tracker: "me/tracker",
  rota: "me/rota",
  hours: "me/hours",
  check: "me/check",
  apply: "apply",
  decisions: "decisions",
  rules: "rules",
});
