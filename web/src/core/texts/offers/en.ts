/** Texts that describe a coupon or an offer. */

export const en = {
  offer: "{discount} with code {code}",
  offer_up_to: "up to {amount}",
  offer_from: "from {amount}",
  offer_first: "first order",
  free_delivery: "Free delivery",
  off_delivery: "{discount} on delivery",
  one_free: "{all} for {paid}",
  one_of: "{discount} on 1 of {all} dishes",
  card: { one: "{discount} after {count} stamp", other: "{discount} after {count} stamps" },
  some_dishes: "selected dishes",
  every_day: "daily",
} as const;
