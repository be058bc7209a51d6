import { signal } from "@preact/signals";
import type { Quote } from "../../src/core/schema.ts";
import type { Pricing } from "../../src/customer/pay/pricing.ts";
import { Summary } from "../../src/customer/pay/summary.tsx";
import type { States } from "../states.ts";
import { orderOf } from "./made-up.ts";
import { HOME, OUT_OF_RANGE, Stage } from "./stage.tsx";

const lines = [
  {
    dish_id: "dsh_tonkotsu",
    quantity: 2,
    options: [{ option_id: "opt_l" }, { option_id: "opt_egg", quantity: 2 }],
    note: "Sin cebolla",
  },
  { dish_id: "dsh_gyoza" },
];
const soldOut = [...lines, { dish_id: "dsh_shoyu", options: [{ option_id: "opt_m" }] }];
const pay = "r/res_1/pay";

const { receipt, promised } = orderOf({});
const quote = { receipt, promised, fulfilment: "delivery", when: "asap" } as Quote;
const dearer: Pricing = {
  quote: signal(quote),
  isAsking: signal(false),
  isCurrent: true,
  refused: signal(undefined),
  lost: signal(undefined),
  was: signal({ amount: 3_310, currency: "EUR" }),
  refresh: async () => undefined,
};

const states: States = {
  title: "Customer pay",
  alone: true,
  states: {
    "logged out": () => <Stage path={pay} wish={HOME} basket={lines} isLoggedOut />,
    "without an address": () => <Stage path={pay} basket={lines} />,
    "logged in": () => <Stage path={pay} wish={HOME} basket={lines} />,
    "sold out": () => <Stage path={pay} wish={HOME} basket={soldOut} />,
    "too far": () => <Stage path={pay} wish={OUT_OF_RANGE} basket={lines} />,
    closed: () => <Stage path="r/res_8/pay" wish={HOME} basket={lines} restaurant="res_8" />,
    pickup: () => <Stage path={pay} wish={{ ...HOME, fulfilment: "pickup" }} basket={lines} />,
    "empty basket": () => <Stage path={pay} wish={HOME} />,
    "price changed": () => (
      <main class="gallery">
        <h1>Price changed</h1>
        <Summary
          contents={[]}
          id="res_1"
          pricing={dearer}
          tip={0}
          problem={undefined}
          lost={undefined}
          isMissingDoor={false}
          onOrder={async () => undefined}
        />
      </main>
    ),
  },
};
export default states;
