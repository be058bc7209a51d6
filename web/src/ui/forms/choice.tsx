/** List of options, and the element for choosing one of them. */

import type { ComponentChildren } from "preact";
import { useId } from "preact/hooks";
import "./choice.css";

export type Option<Value extends string> = {
  value: Value;
  text: ComponentChildren;
  /** Second line of the option, for example with allergens. */
  detail?: ComponentChildren;
  /** Content at the end of the row, for example a price. */
  end?: ComponentChildren;
  /**
   * Whether the option is disabled, for example because it is sold out. `detail` gives the reason.
   */
  disabled?: boolean;
};
export type Group<Value extends string> = {
  label: string;
  options: Option<Value>[];
  /** Hint about the number of options, such as "Choose up to 2". */
  hint?: string;
  problem?: string;
  /** Whether the options are short and shown side by side. */
  chips?: boolean;
  /** Hides the name of the group. Screen readers still read it. */
  bare?: boolean;
};

/** Options of which exactly one can be chosen. */
export const OneOf = <Value extends string>(
  props: Group<Value> & { value: Value | undefined; onChange: (value: Value) => void },
) => (
  <Options
    {...props}
    type="radio"
    isChosen={(value) => value === props.value}
    onToggle={(value) => props.onChange(value)}
  />
);

export const Options = <Value extends string>(
  props: Group<Value> & {
    type: "radio" | "checkbox";
    isFull?: boolean;
    isChosen: (value: Value) => boolean;
    onToggle: (value: Value) => void;
  },
) => {
  const id = useId();
  const { label, hint, problem, options, chips, bare, type, isChosen, isFull, onToggle } = props;
  return (
    <fieldset
      class={chips ? "options chips" : "options"}
      aria-describedby={hint || problem ? id : undefined}
    >
      <legend class={bare ? "heard" : "strong"}>{label}</legend>
      {(hint || problem) && (
        <p id={id} class={problem ? "problem" : "soft small"}>
          {problem ?? hint}
        </p>
      )}
      <div class="all">
        {options.map(({ value, text, detail, end, disabled }) => (
          <label key={value} class="option">
            <input
              type={type}
              name={id}
              checked={isChosen(value)}
              disabled={disabled || (isFull && !isChosen(value))}
              onChange={() => onToggle(value)}
            />
            <span class="grow">
              {text}
              {detail && <span class="soft small detail">{detail}</span>}
            </span>
            {end && <span class="number soft">{end}</span>}
          </label>
        ))}
      </div>
    </fieldset>
  );
};
