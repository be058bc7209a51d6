import type { States } from "../states.ts";
import { MONEY } from "./money.states.tsx";

const states: States = {
  title: "Finances on a phone",
  alone: true,
  states: { report: MONEY["report of last week"], payouts: MONEY.payouts, run: MONEY.run },
};
export default states;
