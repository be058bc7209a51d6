import { OrderEarningsSheet } from "../../src/kitchen/money/order-earnings.tsx";
import { pages } from "../../src/kitchen/pages.ts";
import { BankSheet } from "../../src/screens/money/bank-account.tsx";
import { AT_BANK, madeAccount } from "../../tests/stand-in/money/made.ts";
import type { States } from "../states.ts";
import { at } from "./manage.states.tsx";

const nothing = async () => {};

const states: States = {
  title: "Finances of a restaurant",
  alone: true,
  touch: "large",
  states: {
    sales: at(pages.to("sales")),
    payouts: at(pages.to("payouts")),
    papers: at(pages.to("papers")),
    "one order": () => (
      <>
        {at(pages.to("earnings"))()}
        <OrderEarningsSheet id="ord_a1b2" onClose={nothing} />
      </>
    ),
    "new account": () => (
      <>
        {at(pages.to("payouts"))()}
        <BankSheet of={madeAccount("res_1", AT_BANK)} save={nothing} onClose={nothing} />
      </>
    ),
  },
};
export default states;
