import type { OrderMessage } from "../../src/core/schema.ts";
import { Screen } from "../../src/courier/screen.tsx";
import { TalkView } from "../../src/screens/orders/messages.tsx";
import { Sheet } from "../../src/ui/layout/sheet.tsx";
import type { States } from "../states.ts";

const nothing = () => {};
const at = new Date().toISOString();
const messages: OrderMessage[] = [
  { at, from: "courier", to: "customer", phrase: "cannot_find" },
  { at, from: "customer", to: "courier", text: "Through the yard, the second door on the left" },
  { at, from: "courier", to: "customer", phrase: "at_door" },
];

const states: States = {
  title: "Courier chat",
  alone: true,
  touch: "large",
  states: {
    open: () => (
      <Screen title="Delivery">
        <Sheet title="Messages" onClose={nothing}>
          <TalkView
            orderId="ord_1"
            own="courier"
            of={{ messages, may_write_to: ["customer"] }}
            onSent={nothing}
          />
        </Sheet>
      </Screen>
    ),
  },
};
export default states;
