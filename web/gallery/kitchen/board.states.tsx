import { fridayOrders, madeOrder, oddOrders } from "../../tests/stand-in/kitchen/orders.ts";
import type { States } from "../states.ts";
import { board, cancelledOrders, TABLET } from "./made-up.tsx";

const soon = () => new Date(Date.now() + 40 * 60_000).toISOString();

const states: States = {
  title: "Board",
  alone: true,
  touch: "large",
  size: TABLET,
  states: {
    cancelled: () => board({ orders: fridayOrders().slice(2), cancelled: cancelledOrders() }),
    "many orders": () => board({ orders: fridayOrders() }),
    "many new orders": () =>
      board({ orders: ["K7P2", "M3XA", "R9TD", "B2LQ", "P4VE"].map((it) => madeOrder(it)) }),
    "few couriers": () =>
      board({
        orders: fridayOrders()
          .filter((order) => order.fulfilment === "delivery")
          .map((order, at) =>
            at % 2 ? { ...order, courier_expected_at: soon() } : { ...order, lacks_courier: true },
          ),
      }),
    empty: () => board({ orders: [] }),
    "unusual orders": () => board({ orders: oddOrders() }),
    busy: () => board({ orders: fridayOrders(), house: { busy_minutes: 10, busy_until: soon() } }),
    silent: () => board({ orders: fridayOrders(), silent: true }),
    paused: () => board({ orders: [], house: { paused_until: soon() } }),
  },
};
export default states;
