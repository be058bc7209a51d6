/** Element for choosing several options. */

import { type Group, Options } from "./choice.tsx";

/** Options of which several can be chosen. After `most` were chosen, the others are disabled. */
export const AnyOf = <Value extends string>(
  props: Group<Value> & { values: Value[]; most?: number; onChange: (values: Value[]) => void },
) => {
  const { values, most, onChange } = props;
  const toggle = (value: Value) =>
    onChange(values.includes(value) ? values.filter((v) => v !== value) : [...values, value]);
  const isFull = most !== undefined && values.length >= most;
  return (
    <Options
      {...props}
      type="checkbox"
      isFull={isFull}
      isChosen={(value) => values.includes(value)}
      onToggle={toggle}
    />
  );
};
