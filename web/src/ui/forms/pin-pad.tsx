/** Large number keys for entering a PIN, also with gloves. A keyboard works too. */

import { useLayoutEffect } from "preact/hooks";
import { shared } from "../../core/texts/shared-later/index.ts";
import { Icon } from "../icon.tsx";
import "./pin-pad.css";

type PinPad = {
  label: string;
  length?: number;
  value: string;
  onChange: (value: string) => void;
  /** Called after the last digit was entered. */
  onDone?: (value: string) => void;
  problem?: string;
};
const KEYS = ["1", "2", "3", "4", "5", "6", "7", "8", "9", "", "0", "delete"];

export const PinPad = ({ label, length = 4, value, onChange, onDone, problem }: PinPad) => {
  const press = (key: string) => {
    if (key === "delete") return onChange(value.slice(0, -1));
    if (value.length >= length) return;
    onChange(value + key);
    if (value.length + 1 === length) onDone?.(value + key);
  };
  // This runs before the next key press. A later effect would still see the old value if somebody
  // types quickly.
  useLayoutEffect(() => {
    const type = (event: KeyboardEvent) => {
      const isTyping = event.target instanceof HTMLInputElement;
      const key = event.key === "Backspace" ? "delete" : event.key;
      if (!isTyping && (key === "delete" || /^\d$/.test(key))) press(key);
    };
    document.addEventListener("keydown", type);
    return () => document.removeEventListener("keydown", type);
  });
  return (
    <div class="pin-pad" role="group" aria-label={label}>
      <p class={problem ? "digits wrong" : "digits"} aria-live="polite">
        <span class="heard">{shared("digits_entered", { count: value.length, length })}</span>
        {Array.from({ length }, (_, at) => (
          <span key={at} class="number" aria-hidden="true">
            {value[at] ?? ""}
          </span>
        ))}
      </p>
      {problem && (
        <p class="problem" role="alert">
          <Icon name="alert" />
          {problem}
        </p>
      )}
      <div class="keys">
        {KEYS.map((key) =>
          key === "" ? (
            <span key="none" />
          ) : (
            <button
              key={key}
              type="button"
              class="number"
              aria-label={key === "delete" ? shared("delete_digit") : undefined}
              onClick={() => press(key)}
            >
              {key === "delete" ? <Icon name="erase" /> : key}
            </button>
          ),
        )}
      </div>
    </div>
  );
};
