import { signal } from "@preact/signals";
import { contentOf } from "../../src/core/api/store.ts";
import type { Order, OrderStatus, PaymentState } from "../../src/core/schema.ts";
import { Ended } from "../../src/customer/order/ended.tsx";
import { UnderWay } from "../../src/customer/order/order.tsx";
import { ReceiptSheet } from "../../src/customer/order/receipt-sheet.tsx";
import { Shell } from "../../src/ui/layout/shell.tsx";
import { placeAt } from "../../tests/stand-in/streets.ts";
import "../../src/customer/customer.css";
import "../../src/customer/later.css";
import type { States } from "../states.ts";
import { endedOrder, inMinutes, lineOf, orderOf } from "./made-up.ts";

const load = async () => undefined;
const eur = (amount: number) => ({ amount, currency: "EUR" });

const Follow = ({ order, status = {} }: { order: Order; status?: Partial<OrderStatus> }) => {
  const whole = { ...order, stale: false, ...status } as OrderStatus;
  const seen = signal({ at: placeAt(-150, -40), since: Date.now() - 3_000 });
  const contents = { order: contentOf<Order>("o"), status: contentOf<OrderStatus>("s") };
  return (
    <Shell title={order.restaurant_name} app="Marisol" menu="step" connection="on" full>
      <UnderWay order={order} status={whole} live={{ ...contents, seen, load }} />
    </Shell>
  );
};
const Over = ({ order }: { order: Order }) => (
  <main>
    <h1 class="heard">{order.restaurant_name}</h1>
    <Ended order={order} />
  </main>
);

const courier: OrderStatus["courier"] = {
  courier_id: "cou_1",
  first_name: "Marta",
  vehicle: "bicycle",
  stale: false,
};
const [early, late] = [inMinutes(9), inMinutes(15)];
const arrival = { from: early, to: late, early, likely: inMinutes(12), late };
const payment = (state: PaymentState, more: object = {}) => ({
  payment: {
    payment_id: "pay_1",
    state,
    amount: eur(3_450),
    created_at: inMinutes(-1),
    ...more,
  },
});
const unpaid = (payment_state: PaymentState) =>
  orderOf({ state: "pending", payment_state, delivery_state: undefined });
const proposal = {
  line: 1,
  instead: lineOf("dsh_edamame", "Edamame", 1, 450),
  new_allergens: ["soybeans" as const],
  proposed_at: inMinutes(-1),
  answer_by: inMinutes(4),
  revision: 0,
};

const states: States = {
  title: "Customer order",
  alone: true,
  states: {
    paying: () => <Follow order={unpaid("authorizing")} status={payment("authorizing")} />,
    "confirm with the bank": () => (
      <Follow
        order={unpaid("action_required")}
        status={payment("action_required", { action_url: "https://bank.example/confirm" })}
      />
    ),
    declined: () => (
      <Follow
        order={unpaid("failed")}
        status={payment("failed", { decline: "insufficient_funds" })}
      />
    ),
    "waiting for the restaurant": () => <Follow order={orderOf({ state: "placed" })} />,
    cooking: () => <Follow order={orderOf({})} status={{ courier }} />,
    "on the way": () => (
      <Follow
        order={orderOf({
          state: "handed_off",
          delivery_state: "picked_up",
          door_pin: "4711",
          payment_state: "cash_due",
        })}
        status={{ courier, arrival, courier_phone: "+34644555666" }}
      />
    ),
    "looking for a courier": () => (
      <Follow
        order={orderOf({ state: "ready", delivery_state: "unassigned" })}
        status={{ arrival: { ...arrival, waits_for: "courier" }, overdue_at: late }}
      />
    ),
    "silent and overdue": () => (
      <Follow
        order={orderOf({ state: "handed_off", delivery_state: "picked_up" })}
        status={{ courier, arrival: { ...arrival, waits_for: "signal" }, overdue: true }}
      />
    ),
    proposal: () => <Follow order={orderOf({ substitution: proposal })} />,
    "ready to pick up": () => (
      <Follow
        order={orderOf({
          state: "ready",
          fulfilment: "pickup",
          delivery_state: undefined,
          address: undefined,
          pickup_pin: "042137",
        })}
      />
    ),
    delivered: () => <Over order={endedOrder("completed", { courier_id: "cou_1" })} />,
    rejected: () => <Over order={endedOrder("rejected", { reject_reason: "busy" })} />,
    "cancelled late": () => (
      <Over
        order={endedOrder("cancelled", {
          bill: {
            customer_pays: eur(3_350),
            callout: eur(0),
            courier_paid: false,
            restaurant_paid: true,
          },
        })}
      />
    ),
    refunded: () => (
      <Over
        order={endedOrder("completed", {
          claim_ids: ["clm_1"],
          refunds: [
            {
              refund_id: "ref_1",
              amount: eur(650),
              fault: "restaurant",
              state: "pending",
              made_at: inMinutes(-5),
            },
          ],
        })}
      />
    ),
    "cash refund owed": () => (
      <Over
        order={endedOrder("completed", {
          refunds: [
            {
              refund_id: "ref_1",
              amount: eur(650),
              fault: "restaurant",
              state: "by_hand",
              owed: true,
              made_at: inMinutes(-5),
            },
          ],
        })}
      />
    ),
    receipt: () => (
      <main>
        <h1>Receipt</h1>
        <ReceiptSheet order={endedOrder("completed")} onClose={() => {}} />
      </main>
    ),
  },
};
export default states;
