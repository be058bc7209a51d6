/** Answers for a courier for whom nothing waits. */

import { type Part, refuse } from "./server.ts";

export const nothingWaits: Part = {
  "GET /v1/delivery/{id}/waiting": () => ({ data: [] }),
  "GET /v1/delivery/{id}/order/{order_id}/loss": () => {
    throw refuse(404, "order_unknown");
  },
};
