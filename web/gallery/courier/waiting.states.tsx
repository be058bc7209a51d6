import { LossCard } from "../../src/courier/loss.tsx";
import "../../src/courier/refused.css";
import type { Loss } from "../../src/courier/taking.ts";
import { WaitingList } from "../../src/courier/waiting.tsx";
import { ORDER_IDS, offerOf, START } from "../../tests/stand-in/deliveries.ts";
import type { States } from "../states.ts";

const lost = (reason: Loss["reason"]) => (
  <LossCard loss={{ id: "1.0", order_id: "ord_1", number: "M7ZC", reason, may_take: true }} />
);

const states: States = {
  title: "Courier: waiting deliveries",
  touch: "large",
  states: {
    list: () => <WaitingList list={ORDER_IDS.map((id) => offerOf(id))} here={START} />,
    "lost by silence": () => lost("silent"),
    "freed from a late kitchen": () => lost("kitchen_late"),
  },
};
export default states;
