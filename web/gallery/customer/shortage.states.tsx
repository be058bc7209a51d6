import type { CourierShortage } from "../../src/core/schema.ts";
import { ShortageNotice } from "../../src/customer/shortage.tsx";
import "../../src/customer/customer.css";
import "../../src/customer/later.css";
import type { States } from "../states.ts";
import { inMinutes } from "./made-up.ts";

const notice =
  (shortage: CourierShortage, slots: string[] = []) =>
  () => <ShortageNotice id="res_1" shortage={shortage} slots={slots} hasPickup />;

const states: States = {
  title: "Courier shortage",
  states: {
    busy: notice({ why: "busy", refused: false }),
    nobody: notice({ why: "nobody", refused: false }, [inMinutes(90)]),
    "too large": notice({ why: "too_large", refused: true }),
  },
};
export default states;
