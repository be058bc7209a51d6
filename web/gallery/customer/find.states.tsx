import { FilterSheet } from "../../src/customer/find/filter-sheet.tsx";
import type { States } from "../states.ts";
import { HOME, OUT_OF_RANGE, Stage } from "./stage.tsx";

const lines = [{ dish_id: "dsh_gyoza", quantity: 2 }];

const states: States = {
  title: "Customer find",
  alone: true,
  states: {
    "first visit": () => <Stage path="" isLoggedOut />,
    "returning customer": () => <Stage path="" wish={HOME} />,
    "with a basket": () => <Stage path="" wish={HOME} basket={lines} />,
    "no restaurant delivers": () => <Stage path="" wish={OUT_OF_RANGE} />,
    search: () => <Stage path="?q=ramen" wish={HOME} />,
    filters: () => (
      <>
        <Stage path="" wish={HOME} />
        <FilterSheet isSearch hasLevels withOffers={3} onClose={() => {}} />
      </>
    ),
    "nothing found": () => <Stage path="?q=qwertz" wish={HOME} />,
  },
};
export default states;
