import { KeysView } from "../../src/desk/setup/keys.tsx";
import { RestoredNotice } from "../../src/desk/setup/restored.tsx";
import type { States } from "../states.ts";
import { atWork } from "./at-work.tsx";
import "../../src/desk/opening/opening.css";

const failed = {
  state: "failed",
  advice: "the backup has no copy of the state",
  in_folder: true,
  one_server: true,
};

const states: States = {
  title: "Keys",
  alone: true,
  states: {
    "failed proof": () =>
      atWork("operator", { title: "City", open: 6 }, () => (
        <section class="opening card stack">
          <h2>Keys to keep</h2>
          <KeysView of={failed} onChange={() => {}} />
        </section>
      )),
    restored: () =>
      atWork("operator", { title: "Overview", open: 0 }, () => (
        <RestoredNotice onDone={() => {}} />
      )),
  },
};
export default states;
