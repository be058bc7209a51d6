import { HomeShelf } from "../../src/customer/recommended/recommended.tsx";
import { recommended } from "../../tests/stand-in/customer/recommendations.ts";
import type { States } from "../states.ts";

const states: States = {
  title: "Recommended dishes",
  alone: true,
  states: {
    "own and popular": () => (
      <main>
        <h1>Marisol</h1>
        <div class="shelf-room">
          <HomeShelf dishes={recommended} />
        </div>
      </main>
    ),
  },
};
export default states;
