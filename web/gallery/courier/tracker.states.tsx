import { Screen } from "../../src/courier/screen.tsx";
import { TrackerSetup } from "../../src/courier/tracker/page.tsx";
import { TRACKER_KEY } from "../../tests/stand-in/reach.ts";
import type { States } from "../states.ts";

const nothing = async () => undefined;
const page = (more: Partial<TrackerSetup>) => () => (
  <Screen title="Tracker app" back={{ href: "#me" }}>
    <TrackerSetup
      tracker={{ active: true }}
      app="traccar"
      onMake={nothing}
      onEnd={nothing}
      {...more}
    />
  </Screen>
);

const states: States = {
  title: "Courier tracker",
  alone: true,
  touch: "large",
  states: {
    "no key": page({ tracker: { active: false } }),
    "new key": page({ app: "owntracks", secret: TRACKER_KEY }),
    heard: page({ tracker: { active: true, heard_at: new Date().toISOString() } }),
  },
};
export default states;
