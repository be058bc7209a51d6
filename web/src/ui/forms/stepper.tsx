/** Field for a quantity, with buttons to decrease and increase it. */

import { count } from "../../core/format.ts";
import { shared } from "../../core/texts/shared-later/index.ts";
import { Icon } from "../icon.tsx";
import "./stepper.css";

type Stepper = {
  /** Name of what is counted, for screen readers: "Tonkotsu ramen". */
  name: string;
  value: number;
  onChange: (value: number) => void;
  least?: number;
  most?: number;
};

export const Stepper = ({ name, value, onChange, least = 0, most = 99 }: Stepper) => (
  <div class="stepper" role="group" aria-label={name}>
    <button
      type="button"
      aria-label={shared("one_less", { name })}
      disabled={value <= least}
      onClick={() => onChange(value - 1)}
    >
      <Icon name="less" />
    </button>
    <output class="number">{count(value)}</output>
    <button
      type="button"
      aria-label={shared("one_more", { name })}
      disabled={value >= most}
      onClick={() => onChange(value + 1)}
    >
      <Icon name="add" />
    </button>
  </div>
);
