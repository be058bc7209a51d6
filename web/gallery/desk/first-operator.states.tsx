import { FirstForm, UsedLink } from "../../src/desk/setup/first-operator.tsx";
import type { States } from "../states.ts";

const SAMPLE = { name: "Marisol", currency: "EUR", time_zone: "Europe/Madrid" };

const states: States = {
  title: "First operator",
  states: {
    "sample city": () => <FirstForm of={SAMPLE} onSend={async () => undefined} />,
    "used link": () => <UsedLink />,
  },
};
export default states;
