/** Fields for several numbers of a record, by their names in the API. */

import { t } from "../../core/texts/desk-city/index.ts";
import { say } from "../../core/texts/desk-terms/index.ts";
import { isOptional, unitOf } from "../../start/number.ts";
import { NumberField } from "../../start/number-field.tsx";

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
        value={of[name] as number | null | undefined}
        empty={isOptional(name) ? (say.find("empty", name) ?? t("none")) : undefined}
        disabled={disabled}
        onChange={(value) => onChange({ [name]: value ?? undefined } as Partial<T>)}
      />
    ))}
  </>
);
