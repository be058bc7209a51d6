import { Badge } from "../src/ui/badge.tsx";
import { Button } from "../src/ui/forms/button.tsx";
import { Sheet } from "../src/ui/layout/sheet.tsx";
import { Shell, type Way } from "../src/ui/layout/shell.tsx";
import { MapView } from "../src/ui/map-view.tsx";
import { Row, Rows } from "../src/ui/row.tsx";
import { placeAt } from "../tests/stand-in/streets.ts";
import type { States } from "./states.ts";

const nothing = () => {};
const ways: Way[] = [
  { text: "Overview", href: "#now", icon: "clock", open: true, count: 4 },
  { text: "Orders", href: "#orders", icon: "receipt" },
  { text: "People", href: "#people", icon: "people" },
  { text: "City", href: "#city", icon: "city" },
];
const shell = {
  title: "Overview",
  app: "Marisol",
  ways,
  menu: "side",
  connection: "on",
  tools: (
    <Badge kind="good" icon="check">
      3 of 3 nodes
    </Badge>
  ),
} as const;

const states: States = {
  title: "Wide shell",
  alone: true,
  size: { width: 1280, height: 800 },
  states: {
    list: () => (
      <Shell {...shell}>
        <Rows>
          <Row
            title="No courier for 9 min"
            detail="B2LQ · Ramen del Puerto"
            end={<Button onPress={nothing}>Find a courier</Button>}
          />
          <Row
            title="Kitchen does not answer"
            detail="T8WC · Horno de la Lonja"
            end={<Button onPress={nothing}>Call</Button>}
          />
        </Rows>
      </Shell>
    ),
    map: () => (
      <Shell {...shell} full>
        <div class="whole">
          <MapView label="Marisol" pins={[]} fit={[placeAt(-900, -900), placeAt(900, 900)]} />
        </div>
      </Shell>
    ),
    aside: () => (
      <Shell
        {...shell}
        over={
          <Sheet aside title="Order B2LQ" onClose={nothing}>
            <p>Placed at 19:52, accepted at 19:54.</p>
          </Sheet>
        }
      >
        <p>The page stays in view.</p>
      </Shell>
    ),
  },
};
export default states;
