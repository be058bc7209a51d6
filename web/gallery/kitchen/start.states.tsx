import { untracked } from "@preact/signals";
import { small } from "../../src/core/device/device.ts";
import { startSession } from "../../src/core/login/session.ts";
import type { Workplace } from "../../src/core/schema.ts";
import { Quiet } from "../../src/kitchen/kitchen.tsx";
import { Start } from "../../src/kitchen/shift/start.tsx";
import type { States } from "../states.ts";
import { TABLET, workAt } from "./made-up.tsx";

const begin = (act: () => void) => () => {
  untracked(act);
  return (
    <Quiet title="Kitchen">
      <Start />
    </Quiet>
  );
};
const PORT: Workplace = { restaurant_id: "res_1", name: "Ramen del Puerto", role: "manager" };
const FARO: Workplace = { restaurant_id: "res_2", name: "مطعم الفنار", role: "kitchen" };

const states: States = {
  title: "Shift",
  alone: true,
  touch: "large",
  size: TABLET,
  states: {
    "logged out": begin(() => {
      small.forget("login");
      startSession();
    }),
    one: begin(() => workAt([PORT])),
    several: begin(() => workAt([PORT, FARO])),
    nowhere: begin(() => workAt([])),
  },
};
export default states;
