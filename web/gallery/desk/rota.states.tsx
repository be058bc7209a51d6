import type { ComponentChild } from "preact";
import type { Courier } from "../../src/core/schema.ts";
import { PlanTabs } from "../../src/desk/hours/page.tsx";
import { RotaSheet } from "../../src/desk/hours/rota-table.tsx";
import { Results } from "../../src/desk/hours/trials.tsx";
import { MoneyPage } from "../../src/desk/money/page.tsx";
import { ChecksCard, ChecksDeed } from "../../src/desk/people/checks.tsx";
import { CostDeed, EmploymentCard } from "../../src/desk/people/employment.tsx";
import { ShiftDeed } from "../../src/desk/worked/deeds.tsx";
import { replayOf, rotaOf, workedShifts } from "../../tests/stand-in/desk/rota.ts";
import { staff } from "../../tests/stand-in/shifts.ts";
import type { States } from "../states.ts";
import { atWork, SIZE } from "./at-work.tsx";

const nothing = () => {};
const page = (child: ComponentChild, over?: ComponentChild) => () =>
  atWork("operator", { title: "Plans", open: 2, over }, () => child);
const all = staff().map(rotaOf);
const marta = rotaOf({ courier_id: "cou_2", name: "Marta Ruiz" });
const courier: Courier = { ...marta, approved: true, online: false, carrying: [] };
const trial = (number: number, share?: number) => {
  const replay = replayOf({ rota: all.slice(1, 4), suggest_for_percent: share });
  const weeks = (replay.suggested ?? all).map((it) => [it.courier_id, it.week]);
  return { number, share, replay, weeks: Object.fromEntries(weeks), orders_per_trip: share && 3 };
};

const states: States = {
  title: "Rota",
  alone: true,
  size: SIZE,
  states: {
    week: page(<PlanTabs open="hours" />),
    editor: page(null, <RotaSheet of={marta} all={all} onDone={nothing} />),
    trials: page(
      <div class="card stack planned-week">
        <h2>Trials</h2>
        <Results last={trial(2, 90)} previous={trial(1)} all={all} onTake={nothing} />
      </div>,
    ),
    "hours worked": page(<PlanTabs open="worked" />),
    correction: page(null, <ShiftDeed id="cou_2" shift={workedShifts()[0]} onDone={nothing} />),
    courier: page(
      <div class="columns">
        <EmploymentCard of={courier} onDone={nothing} />
        <ChecksCard id="cou_2" />
      </div>,
    ),
    "hourly cost": page(null, <CostDeed of={courier} ends={false} onDone={nothing} />),
    documents: page(null, <ChecksDeed id="res_1" of={[]} onDone={nothing} />),
    costs: page(<MoneyPage part="costs" />),
  },
};
export default states;
