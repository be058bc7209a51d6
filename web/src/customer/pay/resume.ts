/** Continues an order that has no answer yet. */

import { openPlaced } from "../order/ordering.ts";
import { pages } from "../pages.ts";
import { finish, openAttempt } from "./attempt.ts";

/** Finds out whether an order was placed, if the page was closed before the answer arrived. */
export const resumeOrder = async () => {
  const open = openAttempt();
  if (!open) return;
  pages.go(pages.to("pay", { id: open.restaurant_id }), "replace");
  try {
    openPlaced(open.restaurant_id, (await finish(open)).order_id);
  } catch {
    // The order was not placed. The basket is unchanged, and its page calculates the price again.
  }
};
