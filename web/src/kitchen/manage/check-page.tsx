/** Check of the parts of a tablet that a kitchen needs. */

import { DeviceCheck } from "../../screens/device/check.tsx";
import {
  printTrial,
  pushTrial,
  screenTrial,
  soundTrial,
  storageTrial,
} from "../../screens/device/trials.ts";
import { printTestTicket } from "../print/print.tsx";

const TRIALS = [
  soundTrial("order"),
  pushTrial,
  storageTrial,
  printTrial(printTestTicket),
  screenTrial,
];

export const CheckPage = () => <DeviceCheck trials={TRIALS} />;
