/** Keeps the payment page up to date with couriers who come and go. */

import { useEffect } from "preact/hooks";
import { usePolling } from "../../core/api/polling.ts";
import type { CourierShortage } from "../../core/schema.ts";
import { readRestaurant } from "../menu/read.ts";
import { lacksCourier } from "../order/arrival.ts";
import { restaurantOf } from "../restaurant.ts";
import { wish } from "../wish.ts";
import type { Answer } from "./answers.ts";
import type { Pricing } from "./pricing.ts";

/** Returns the shortage for this basket, or that of the restaurant while there is no price. */
export const useShortage = (
  id: string,
  pricing: Pricing,
  answer?: Answer,
): CourierShortage | undefined => {
  const { fulfilment, at } = wish();
  const restaurant = restaurantOf(id);
  const quote = pricing.quote.value;
  const refusal = answer?.about === "courier" ? { why: answer.why, refused: true } : undefined;
  usePolling(fulfilment === "delivery", () => {
    // Each quote is written to the log, so a new one needs a reason.
    if (refusal || (quote && lacksCourier(quote))) void pricing.refresh();
    void restaurant.load(readRestaurant(id));
  });
  const present = at ? undefined : restaurant.value;
  useEffect(() => {
    if (pricing.isCurrent && !pricing.isAsking.peek()) void pricing.refresh();
  }, [present?.courier_shortage?.why]);
  if (fulfilment === "pickup") return undefined;
  return refusal ?? (quote ?? present)?.courier_shortage ?? undefined;
};
