import { InReview, Welcome } from "../../src/courier/join/welcome.tsx";
import { Offer } from "../../src/courier/offers/offer.tsx";
import { Screen } from "../../src/courier/screen.tsx";
import { Shift } from "../../src/courier/shift/shift.tsx";
import {
  assignedOf,
  euros,
  ORDER_IDS,
  offerOf,
  SISTER_ID,
  START,
  waitingPlaceOf,
} from "../../tests/stand-in/deliveries.ts";
import { CENTRE } from "../../tests/stand-in/streets.ts";
import type { States } from "../states.ts";

const nothing = async () => undefined;
const [ramen = "", , foreign = ""] = ORDER_IDS;

const shift = (more: Partial<Shift>) => (
  <Screen title="Shift" full>
    <Shift
      isOn
      city={{ name: "Marisol", centre: CENTRE }}
      here={START}
      today={{ earned: euros(4_820), deliveries: 9 }}
      vehicle="bicycle"
      isAwake
      isSilent={false}
      checkHref="#check"
      payHref="#pay"
      onTurn={nothing}
      onVehicle={nothing}
      {...more}
    />
  </Screen>
);
const offer = (order_id: string, carried: string[] = []) => (
  <Screen title="New delivery" full menu="none">
    <Offer
      offer={offerOf(order_id)}
      here={START}
      carried={carried.map((id) => assignedOf(id))}
      onTake={nothing}
      onDecline={nothing}
      onEnd={() => {}}
    />
  </Screen>
);

const states: States = {
  title: "Courier shift",
  alone: true,
  touch: "large",
  states: {
    welcome: () => (
      <Screen title="Courier" full menu="none">
        <Welcome city="Marisol" centre={CENTRE} applyHref="#apply" onLogIn={nothing} />
      </Screen>
    ),
    "in review": () => (
      <Screen title="Shift" full>
        <InReview />
      </Screen>
    ),
    off: () => shift({ isOn: false, today: { earned: euros(0), deliveries: 0 } }),
    on: () => shift({}),
    quarantined: () => shift({ barred: { why: "quarantined", href: "#decisions" } }),
    "city paused": () => shift({ pausedUntil: new Date(Date.now() + 3_600_000).toISOString() }),
    "place to wait": () => shift({ waitAt: waitingPlaceOf(ramen) }),
    "no sound, screen turns off": () => shift({ isSilent: true, isAwake: false }),
    "tracker to start": () => shift({ tracker: { app: "traccar", href: "#tracker" } }),
    "no tracker": () => shift({ isOn: false, tracker: { href: "#tracker" } }),
    "no location": () => shift({ isOn: false, trouble: "denied" }),
    "outside the city": () => shift({ trouble: "outside", today: undefined }),
    offer: () => offer(ramen),
    "second offer, other script": () => offer(foreign, [ramen]),
    "second offer, same restaurant": () => offer(SISTER_ID, [ramen]),
  },
};
export default states;
