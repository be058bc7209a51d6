import type { ComponentChild } from "preact";
import { Found } from "../../src/desk/find/found.tsx";
import { Work } from "../../src/desk/people/work.tsx";
import { TaskCard } from "../../src/desk/queues/decisions.tsx";
import { loadCity } from "../../src/screens/city.ts";
import { Entered } from "../../src/screens/shops/entered.tsx";
import { ListSheet } from "../../src/screens/shops/list-sheet.tsx";
import { PhoneSheet } from "../../src/screens/shops/phone-sheet.tsx";
import { RequestSheet } from "../../src/screens/shops/request-sheet.tsx";
import { StandingSheet } from "../../src/screens/shops/standing-sheet.tsx";
import { waitingTasks } from "../../tests/stand-in/decisions.ts";
import { STANDING } from "../../tests/stand-in/standing.ts";
import { orderOf } from "../customer/made-up.ts";
import type { States } from "../states.ts";
import { atWork, SIZE } from "./at-work.tsx";

const nothing = () => undefined;
const over = (sheet: ComponentChild) => () => {
  const page = atWork("support", { title: "Orders", open: 1, over: sheet }, () => null);
  void loadCity();
  return page;
};

const states: States = {
  title: "Desk",
  alone: true,
  size: SIZE,
  states: {
    appeals: () =>
      atWork("operator", { title: "Decisions", open: 3 }, () => (
        <div class="cards">
          {waitingTasks().map((task) => (
            <TaskCard key={task.decision.decision_id} task={task} onDone={nothing} />
          ))}
        </div>
      )),
    "pages found": () =>
      atWork("operator", { title: "Search", open: -1 }, () => <Found text="commission" />),
    restaurant: () =>
      atWork("operator", { title: "Ramen del Puerto", open: 4 }, () => <Work id="res_1" />),
    "phone order": over(<PhoneSheet id="res_1" name="Ramen del Puerto" onClose={nothing} />),
    "phone order, unpaid": over(
      <Entered first={orderOf({ state: "pending" })} onClose={nothing} />,
    ),
    "standing delivery": over(
      <StandingSheet id="res_1" old={STANDING} onChanged={nothing} onClose={nothing} />,
    ),
    "list of deliveries": over(<ListSheet id="res_1" onChanged={nothing} onClose={nothing} />),
    "call a courier": over(<RequestSheet id="res_1" onClose={nothing} />),
  },
};
export default states;
