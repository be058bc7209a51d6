/**
 * Field for a number with a unit. Only valid numbers are passed on, and its form is not saved while
 * the text is none.
 */

import { useSignal } from "@preact/signals";
import { useLayoutEffect } from "preact/hooks";
import { inCurrency } from "../core/format.ts";
import { t } from "../core/texts/numbers/index.ts";
import { Field } from "../ui/forms/field.tsx";
import { numberOf, signOf, typedOf, type Unit } from "./number.ts";

type NumberField = {
  label: string;
  unit: Unit;
  value: number | null | undefined;
  onChange: (value: number | null) => void;
  /** Meaning of an empty field. If it is not set, the field must not be emptied. */
  empty?: string;
  /** Lowest value, in the unit of the API. */
  least?: number;
  /** Highest value, in the unit of the API. */
  most?: number;
  hint?: string;
  /** Error message of the server. */
  problem?: string;
  disabled?: boolean;
};

export const NumberField = (props: NumberField) => {
  const { label, unit, value, onChange, empty, least, most, hint, problem, disabled } = props;
  const { currency } = inCurrency(0);
  const shown = (number: number | null | undefined) => typedOf(number, unit, currency);
  const typed = useSignal(shown(value));
  const isEdited = useSignal(false);
  const passed = useSignal(value ?? null);
  useLayoutEffect(() => {
    // The value was changed elsewhere, so the typed text is replaced.
    if (isEdited.peek() && passed.peek() === (value ?? null)) return;
    passed.value = value ?? null;
    typed.value = shown(value);
    isEdited.value = false;
  }, [value, unit, currency]);
  // A limit is rounded when it is shown in miles.
  const parsed = (text: string) => {
    const number = numberOf(text, unit, currency);
    return [least, most].find((it) => it !== undefined && shown(it) === shown(number)) ?? number;
  };
  const faultOf = (text: string): string | undefined => {
    if (text.trim() === "" && empty !== undefined) return undefined;
    const number = parsed(text);
    if (number === undefined) {
      return t("no_number", { example: shown(numberOf("12.5", unit, currency)) || "12" });
    }
    if (least !== undefined && number < least) return t("at_least", { number: shown(least) });
    return most !== undefined && number > most ? t("at_most", { number: shown(most) }) : undefined;
  };
  const read = (text: string) => {
    isEdited.value = true;
    if (faultOf(text)) return;
    passed.value = parsed(text) ?? null;
    onChange(passed.value);
  };
  const sign = signOf(unit, currency);
  return (
    <Field
      label={sign ? `${label} (${sign})` : label}
      value={typed}
      onInput={read}
      inputMode="decimal"
      autocomplete="off"
      disabled={disabled}
      hint={(typed.value.trim() === "" && empty) || hint}
      invalid={isEdited.value ? faultOf(typed.value) : undefined}
      problem={problem}
    />
  );
};
