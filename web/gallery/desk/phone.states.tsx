import { CityPage } from "../../src/desk/city/page.tsx";
import { FindColleague } from "../../src/desk/people/colleague.tsx";
import type { States } from "../states.ts";
import { atWork } from "./at-work.tsx";

const city = (part: string) => () =>
  atWork("operator", { title: "City", open: 6 }, () => <CityPage part={part} />);

const states: States = {
  title: "Desk on a phone",
  alone: true,
  size: { width: 390, height: 844 },
  states: {
    deliveries: city("dispatch"),
    taxes: city("taxes"),
    integrations: city("integrations"),
    "new colleague": () =>
      atWork("operator", { title: "People", open: 4 }, () => <FindColleague onFound={() => {}} />),
  },
};
export default states;
