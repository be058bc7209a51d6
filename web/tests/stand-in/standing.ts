/** A made-up standing delivery with a failed, a booked and a skipped day. */

import type { StandingDelivery } from "../../src/core/schema.ts";

export const STANDING: StandingDelivery = {
  standing_id: "std_1",
  version: 1,
  rule: {
    address: { point: { lat: 43.556, lng: -5.912 }, lines: "Calle Mayor 58" },
    recipient: "Café del Sol",
    phone: "+34611222333",
    days: ["monday", "tuesday", "wednesday", "thursday", "friday"],
    arrive_between: "07:00-08:00",
    skipped: ["2099-01-06"],
  },
  dates: [
    { date: "2099-01-01", failure: "credit" },
    { date: "2099-01-02", order_id: "ord_1", state: "accepted" },
  ],
};
