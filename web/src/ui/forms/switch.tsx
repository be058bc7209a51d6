/** Switch for a setting. */

import "./choice.css";
import "./switch.css";

/** Switch that takes effect at once. */
export const Switch = (props: {
  label: string;
  detail?: string;
  on: boolean;
  onChange: (on: boolean) => void;
  disabled?: boolean;
}) => (
  <label class="switch">
    <span class="grow">
      <span class="strong">{props.label}</span>
      {props.detail && <span class="soft small detail">{props.detail}</span>}
    </span>
    <input
      type="checkbox"
      role="switch"
      aria-checked={props.on}
      checked={props.on}
      disabled={props.disabled}
      onChange={({ currentTarget }) => props.onChange(currentTarget.checked)}
    />
  </label>
);
