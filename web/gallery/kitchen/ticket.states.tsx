import { Paper } from "../../src/kitchen/print/paper.tsx";
import { Unprinted } from "../../src/kitchen/shift/bars.tsx";
import { fridayOrders, madeOrder, oddOrders } from "../../tests/stand-in/kitchen/orders.ts";
import type { States } from "../states.ts";

/** Shows the ticket on the screen. In the app it is visible only on paper. */
const paper = (order = madeOrder("K7P2")) => (
  <Paper order={{ ...order, ready_at: order.ready_at ?? order.promised.from }} />
);

const states: States = {
  title: "Ticket",
  states: {
    "usual order": () => paper(fridayOrders()[0]),
    "to be paid": () =>
      paper({ ...madeOrder("P4VE"), fulfilment: "pickup", payment_state: "cash_due" }),
    "unusual order": () => paper(oddOrders()[0]),
    "not printed": () => <Unprinted numbers={["K7P2", "P4VE", "S4TY"]} />,
  },
};
export default states;
