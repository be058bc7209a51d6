import type { ComponentChildren } from "preact";
import { BoundaryForm } from "../../src/desk/setup/map/boundary.tsx";
import { MapUploadView } from "../../src/desk/setup/map/step.tsx";
import { MADE, mapAt, SURVEY } from "../../tests/stand-in/desk/map.ts";
import type { States } from "../states.ts";
import { atWork } from "./at-work.tsx";

const shown = (content: ComponentChildren) => () =>
  atWork("operator", { title: "City", open: 6 }, () => (
    <section class="opening map-upload card stack">
      <h2>Map</h2>
      {content}
    </section>
  ));
const problem = { reason: "other_place", detail: "" };

const states: States = {
  title: "Extract",
  alone: true,
  states: {
    failed: shown(<MapUploadView status={{ ...mapAt(), problem, set_in_file: ["map.roads"] }} />),
    sending: shown(<MapUploadView status={mapAt("receiving")} />),
    boundary: shown(
      <BoundaryForm
        upload={7}
        survey={SURVEY}
        centre={{ lat: 43.55, lng: -5.92 }}
        hasBoundary={false}
      />,
    ),
    ready: shown(<MapUploadView status={{ ...mapAt(), current: MADE }} />),
  },
};
export default states;
