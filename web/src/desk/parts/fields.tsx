/** Fields for several numbers of a record, by their names in the API. */

import { inCurrency } from "../../core/format.ts";
import { t } from "../../core/texts/desk-city/index.ts";
import { say } from "../../core/texts/desk-terms/index.ts";
import { isOptional, signOf, typedOf, unitOf } from "../../screens/number.ts";
import { NumberField } from "../../screens/number-field.tsx";
import type { FieldWords } from "./said.ts";

/** Names and units of the numbers in the city's settings. */
export const SETTING_WORDS: FieldWords = {
  name: (field) => say.find("field", field),
  number: (field, value) => {
    const { currency } = inCurrency(0);
    const unit = unitOf(field);
    return `${typedOf(value, unit, currency)} ${signOf(unit, currency)}`.trim();
  },
};

type Fields<T> = {
  of: T;
  names: (keyof T & string)[];
  onChange: (members: Partial<T>) => void;
  disabled?: boolean;
};

export const Fields = <T extends object>({ of, names, onChange, disabled }: Fields<T>) => (
  <>
    {names.map((name) => (
      <NumberField
        key={name}
        label={say("field", name)}
        unit={unitOf(name)}
        value={(of[name] as number | null | undefined) ?? (isOptional(name) ? null : 0)}
        empty={isOptional(name) ? (say.find("empty", name) ?? t("none")) : undefined}
        hint={say.find("hint", name)}
        disabled={disabled}
        onChange={(value) => onChange({ [name]: value ?? undefined } as Partial<T>)}
      />
    ))}
  </>
);
