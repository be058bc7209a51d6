/** Field for the allergens of a dish or option: not stated, none, or a list. */

import { ALLERGENS } from "../../core/food/contents.ts";
import { list } from "../../core/format.ts";
import type { Allergen } from "../../core/schema.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { AnyOf } from "../../ui/forms/any-of.tsx";
import { allergen } from "./allergens.ts";
import type { Statement } from "./edit.ts";
import "./menu-page.css";

/** Choices that exclude all others. */
const STATES = ["not_stated", "no_allergens"] as const;
type Choice = Allergen | (typeof STATES)[number];

const isAllergen = (choice: Choice): choice is Allergen => !STATES.some((one) => one === choice);

/** Converts the choices, of which the newest is last. Removing the only one states nothing. */
const statementOf = (choices: Choice[]): Statement => {
  const newest = choices.at(-1) ?? "not_stated";
  const allergens = isAllergen(newest) ? choices.filter(isAllergen) : [];
  return { allergens, no_allergens: newest === "no_allergens" };
};

type StatementField = {
  label: string;
  value: Statement;
  /** Allergens that the saved name or description suggests. */
  named?: Allergen[];
  /** Whether the list only adds to that of a dish, which makes the statement. */
  isAddition?: boolean;
  /** True for an option, where "none" leaves the dish with its own allergens. */
  isOption?: boolean;
  onChange: (value: Statement) => void;
};

export const StatementField = ({
  label,
  value,
  named = [],
  isAddition,
  isOption,
  onChange,
}: StatementField) => {
  const { allergens = [] } = value;
  const state = value.no_allergens ? "no_allergens" : "not_stated";
  const missed = named.filter((one) => !allergens.includes(one)).map(allergen);
  return (
    <div class="wrapped">
      <AnyOf<Choice>
        chips
        label={label}
        hint={m("allergens_hint")}
        problem={
          missed.length > 0 ? m("named_not_declared", { allergens: list(missed) }) : undefined
        }
        values={allergens.length > 0 ? allergens : [state]}
        options={[
          ...(isAddition ? [] : STATES).map((one) => ({
            value: one,
            text: m(isOption && one === "no_allergens" ? "as_dish" : one),
          })),
          ...ALLERGENS.map((one) => ({ value: one, text: allergen(one) })),
        ]}
        onChange={(choices) => onChange(statementOf(choices))}
      />
    </div>
  );
};
