import { ClaimCard } from "../../src/customer/order/claim-card.tsx";
import "../../src/customer/customer.css";
import "../../src/customer/later.css";
import type { States } from "../states.ts";
import { claimOf, endedOrder } from "./made-up.ts";

const order = endedOrder("completed");
const amount = { amount: 650, currency: "EUR" };

const states: States = {
  title: "Customer complaints",
  states: {
    open: () => <ClaimCard order={order} claim={claimOf({})} />,
    contested: () => (
      <ClaimCard
        order={order}
        claim={claimOf({ state: "contested", answer: "Las dos raciones iban en la bolsa." })}
      />
    ),
    settled: () => (
      <ClaimCard order={order} claim={claimOf({ state: "settled", kind: "quality", amount })} />
    ),
    "refund has failed": () => (
      <ClaimCard
        order={{
          ...order,
          refunds: [
            {
              refund_id: "a",
              state: "failed",
              amount,
              fault: "restaurant",
              made_at: order.placed_at,
            },
          ],
        }}
        claim={claimOf({ state: "settled", amount, refund_id: "a" })}
      />
    ),
    refused: () => (
      <ClaimCard
        order={order}
        claim={claimOf({ state: "refused", kind: "late", lines: [], decision: "Llegó a la hora." })}
      />
    ),
  },
};
export default states;
