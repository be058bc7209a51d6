import { Screen } from "../../src/courier/screen.tsx";
import { EndWarning, ShiftTimes } from "../../src/courier/shift/shift-times.tsx";
import { NextSheet } from "../../src/screens/shift-times.tsx";
import { hourAt } from "../../tests/stand-in/shifts.ts";
import type { States } from "../states.ts";

const of = { courier_id: "cou_1", next_shift: { from: hourAt(24), until: hourAt(30) } };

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
    "next shift": () => (
      <Screen title="Shift">
        <NextSheet of={of} onSaved={() => {}} onClose={() => {}} />
      </Screen>
    ),
  },
};
export default states;
