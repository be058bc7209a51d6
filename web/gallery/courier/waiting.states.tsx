import { LossCard } from "../../src/courier/delivery/loss.tsx";
import "../../src/courier/delivery/refused.css";
import { WaitingList } from "../../src/courier/offers/waiting.tsx";
import type { Loss } from "../../src/courier/work/taking.ts";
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
