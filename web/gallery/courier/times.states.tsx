import type { ComponentChild } from "preact";
import { OwnHours } from "../../src/courier/rota/hours.tsx";
import { RotaView } from "../../src/courier/rota/rota.tsx";
import { Screen } from "../../src/courier/screen.tsx";
import { EndWarning, ShiftTimes } from "../../src/courier/shift/shift-times.tsx";
import { NextSheet } from "../../src/screens/shift-times.tsx";
import { rotaOf } from "../../tests/stand-in/desk/rota.ts";
import { hourAt } from "../../tests/stand-in/shifts.ts";
import type { States } from "../states.ts";

const of = { courier_id: "cou_1", next_shift: { from: hourAt(24), until: hourAt(30) } };

const page = (child: ComponentChild) => () => <Screen title="Account">{child}</Screen>;

const states: States = {
  title: "Times of shifts",
  alone: true,
  touch: "large",
  states: {
    "warning and question": () => (
      <Screen title="Shift">
        <EndWarning end={hourAt(1)} />
        <ShiftTimes of={of} isOn />
      </Screen>
    ),
    "rota of a freelancer": page(<RotaView of={rotaOf({ courier_id: "cou_1" })} />),
    "rota of an employee": page(<RotaView of={rotaOf({ courier_id: "cou_2" })} />),
    "hours worked": page(<OwnHours />),
    "next shift": () => (
      <Screen title="Shift">
        <NextSheet of={of} onSaved={() => {}} onClose={() => {}} />
      </Screen>
    ),
  },
};
export default states;
