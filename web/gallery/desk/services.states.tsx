import "../../src/desk/opening/opening.css";
import { ServiceSections } from "../../src/desk/setup/services.tsx";
import { SERVICES } from "../../tests/stand-in/desk/services.ts";
import type { States } from "../states.ts";
import { atWork } from "./at-work.tsx";

const at = (step: string) => () =>
  atWork("operator", { title: "City", open: 6 }, () => (
    <div class="opening card stack">
      <h2>{step}</h2>
      <ServiceSections
        step={step}
        list={SERVICES}
        publicUrl="https://marisol.example"
        onChange={() => {}}
      />
    </div>
  ));

const states: States = {
  title: "Services",
  alone: true,
  states: { payments: at("payments"), messages: at("messages"), backup: at("backup") },
};
export default states;
