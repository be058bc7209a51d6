/**
 * Group of options for a dish. The customer can choose one, several, or some of them more than
 * once.
 */

import { contentsOf } from "../../core/food/contents.ts";
import { isThere, preselected } from "../../core/food/options.ts";
import { inCurrency, money } from "../../core/format.ts";
import type { DishOption, OptionGroup } from "../../core/schema.ts";
import { t } from "../../core/texts/customer-menu/index.ts";
import { AnyOf } from "../../ui/forms/any-of.tsx";
import { OneOf, type Option } from "../../ui/forms/choice.tsx";
import { Stepper } from "../../ui/forms/stepper.tsx";
import { ContentsNote } from "./contents-note.tsx";
import { inWords } from "./menus.ts";
import type { Chosen } from "./prices.ts";

/** Options that are selected by default. */
export const defaultsOf = (group: OptionGroup): Chosen[] =>
  preselected(group).map(({ option_id }) => ({ option_id, quantity: 1 }));

const unitsOf = ({ options }: OptionGroup, chosen: Chosen[]): number =>
  chosen
    .filter(({ option_id: id }) => options.some((option) => option.option_id === id))
    .reduce((sum, { quantity }) => sum + (quantity ?? 1), 0);

/** Value of the choice that refuses a preselected option. */
const NONE = "";

const hasDefaults = ({ options }: OptionGroup): boolean => options.some((option) => option.default);

export const isAnswered = (group: OptionGroup, chosen: Chosen[]): boolean => {
  const units = unitsOf(group, chosen);
  return units >= group.min && units <= group.max;
};

const hintOf = ({ min, max, free = 0 }: OptionGroup): string => {
  const given = free > 0 ? ` ${t("free_options", { count: free })}` : "";
  if (min === max) return t("choose_exactly", { count: min }) + given;
  if (min > 0) return t("choose_range", { min, max }) + given;
  return t("choose_up_to", { count: max }) + given;
};

const shown = (option: DishOption): Option<string> => {
  const isGone = !isThere(option.stock);
  const { amount } = option.price;
  return {
    value: option.option_id,
    text: <bdi>{inWords(option.title)}</bdi>,
    detail: isGone ? t("sold_out") : <ContentsNote isOption of={contentsOf(option)} />,
    end: amount > 0 ? `+ ${money(inCurrency(amount))}` : undefined,
    disabled: isGone,
  };
};

type Asked = {
  group: OptionGroup;
  chosen: Chosen[];
  /** Whether the customer tried to add the dish without choosing this required option. */
  isAsked: boolean;
  onChange: (chosen: Chosen[]) => void;
};

export const Question = ({ group, chosen, isAsked, onChange }: Asked) => {
  const own = new Set(group.options.map(({ option_id }) => option_id));
  const others = chosen.filter(({ option_id: id }) => !own.has(id));
  const values = chosen.filter(({ option_id: id }) => own.has(id)).map((one) => one.option_id);
  const common = {
    label: inWords(group.title),
    hint: hintOf(group),
    problem: isAsked && !isAnswered(group, chosen) ? hintOf(group) : undefined,
    options: group.options.map(shown),
  };
  const take = (ids: string[]) =>
    onChange([...others, ...ids.map((option_id) => ({ option_id, quantity: 1 }))]);
  const refusal = group.min === 0 ? [{ value: NONE, text: t("none_of_these") }] : [];
  const isCounted = group.options.some((option) => (option.max_quantity ?? 1) > 1);
  return (
    <div data-group={group.option_group_id} class="question">
      {isCounted ? (
        <Counted group={group} chosen={chosen} onChange={onChange} problem={common.problem} />
      ) : group.max === 1 && (group.min === 1 || hasDefaults(group)) ? (
        <OneOf
          {...common}
          options={[...common.options, ...refusal]}
          value={values[0] ?? NONE}
          onChange={(id) => take(id === NONE ? [] : [id])}
        />
      ) : (
        <AnyOf {...common} values={values} most={group.max} onChange={take} />
      )}
    </div>
  );
};

type Many = Pick<Asked, "group" | "chosen" | "onChange"> & { problem: string | undefined };

/** Options that can be chosen more than once: "2 × egg". */
const Counted = ({ group, chosen, onChange, problem }: Many) => {
  const units = unitsOf(group, chosen);
  const set = (option_id: string, quantity: number) => {
    const others = chosen.filter((one) => one.option_id !== option_id);
    onChange(quantity > 0 ? [...others, { option_id, quantity }] : others);
  };
  return (
    <fieldset class="options">
      <legend class="strong">{inWords(group.title)}</legend>
      <p class={problem ? "problem" : "soft small"}>{hintOf(group)}</p>
      {group.options.map((option) => {
        const { text, detail, end, disabled } = shown(option);
        const now = chosen.find((one) => one.option_id === option.option_id)?.quantity ?? 0;
        const most = Math.min(option.max_quantity ?? 1, now + group.max - units);
        return (
          <div key={option.option_id} class={disabled ? "option soft" : "option"}>
            <span class="grow">
              {text}
              {detail && <span class="soft small detail">{detail}</span>}
            </span>
            {end && <span class="number soft">{end}</span>}
            {!disabled && (
              <Stepper
                name={inWords(option.title)}
                value={now}
                most={most}
                onChange={(quantity) => set(option.option_id, quantity)}
              />
            )}
          </div>
        );
      })}
    </fieldset>
  );
};
