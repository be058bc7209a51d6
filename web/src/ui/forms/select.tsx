/** Selection of one value from a list that opens, for places without room for all values. */

import { useId } from "preact/hooks";
import "./select.css";

type Select<Value extends string> = {
  label: string;
  value: Value;
  options: { value: Value; text: string }[];
  onChange: (value: Value) => void;
};

export const Select = <Value extends string>({
  label,
  value,
  options,
  onChange,
}: Select<Value>) => {
  const id = useId();
  return (
    <div class="field">
      <label for={id} class="name">
        {label}
      </label>
      <div class="box">
        <select
          id={id}
          value={value}
          onChange={({ currentTarget }) => onChange(currentTarget.value as Value)}
        >
          {options.map((option) => (
            <option key={option.value} value={option.value}>
              {option.text}
            </option>
          ))}
        </select>
      </div>
    </div>
  );
};
