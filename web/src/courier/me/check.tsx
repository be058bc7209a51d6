/** Check of the parts of a phone that a courier needs. */

import { DeviceCheck } from "../../screens/device/check.tsx";
import {
  locationTrial,
  pushTrial,
  screenTrial,
  soundTrial,
  storageTrial,
} from "../../screens/device/trials.ts";

const TRIALS = [soundTrial("offer"), pushTrial, locationTrial, storageTrial, screenTrial];

export const CheckPage = () => <DeviceCheck trials={TRIALS} />;
