/** Tax settings: rates for each class of dishes, and whether prices include taxes. */

import { useSignal } from "@preact/signals";
import { answer, call } from "../../core/api/nodes.ts";
import { taxRate } from "../../core/format.ts";
import type { Taxes } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-city/index.ts";
import { NumberField } from "../../screens/number-field.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { Deed } from "../parts/deed.tsx";
import { openOver } from "../parts/over.ts";
import { Terms } from "./terms.tsx";

/** Tax class that always exists. It also applies to dishes whose class was removed. */
const STANDARD = "standard";

/** 100 % in millionths. */
const ALL = 1_000_000;

const nameOf = (name: string) => (name === STANDARD ? t("standard_class") : name);

export const TaxesPage = () => (
  <Terms<Taxes>
    about={t("taxes_about")}
    read={() => call("GET /v1/admin/taxes")}
    put={async (asked) => (await answer("PUT /v1/admin/taxes", asked)).value}
  >
    {(draft, isFixed) => {
      const { included, classes, fees_class: ofFees = STANDARD } = draft.value.value;
      const names = [...new Set([STANDARD, ...Object.keys(classes)])];
      const setRate = (name: string, rate: number) =>
        draft.set({ classes: { ...draft.value.peek().classes, [name]: rate } });
      const remove = (name: string) => {
        const { [name]: _, ...rest } = classes;
        draft.set({ classes: rest, fees_class: ofFees === name ? STANDARD : ofFees });
      };
      return (
        <div class="card fields">
          <div class="all">
            <Switch
              label={t("tax_included")}
              detail={t("tax_included_more")}
              on={included}
              disabled={isFixed}
              onChange={(on) => draft.set({ included: on })}
            />
          </div>
          {names.map((name) => (
            <div key={name} class="side rate">
              <div class="grow">
                <NumberField
                  label={nameOf(name)}
                  most={ALL}
                  hint={t(name === STANDARD ? "standard_hint" : "class_hint")}
                  unit="percent"
                  value={classes[name]}
                  disabled={isFixed}
                  onChange={(rate) => setRate(name, rate ?? 0)}
                />
              </div>
              {!isFixed && name !== STANDARD && (
                <Button
                  icon="close"
                  label={`${t("remove")}: ${name}`}
                  onPress={() => remove(name)}
                />
              )}
            </div>
          ))}
          {!isFixed && (
            <div class="all">
              <Button
                icon="add"
                onPress={() => openOver(<AddRate taken={names} onAdd={setRate} />)}
              >
                {t("new_class")}
              </Button>
            </div>
          )}
          <div class="all">
            <OneOf
              chips
              label={t("fees_class")}
              hint={t("fees_class_hint")}
              value={ofFees}
              options={names.map((name) => ({
                value: name,
                text: `${nameOf(name)} · ${taxRate(classes[name] ?? 0)}`,
                disabled: isFixed,
              }))}
              onChange={(name) => draft.set({ fees_class: name })}
            />
          </div>
        </div>
      );
    }}
  </Terms>
);

type AddRate = { taken: string[]; onAdd: (name: string, rate: number) => void };

const AddRate = ({ taken, onAdd }: AddRate) => {
  const name = useText(taken.length === 1 ? t("drinks") : "");
  const rate = useSignal<number | null>(null);
  const isTaken = taken.some((one) => one.toLowerCase() === name.value.trim().toLowerCase());
  return (
    <Deed
      title={t("new_class")}
      act={t("add")}
      waits={!name.value.trim() || rate.value === null}
      onDo={async () => onAdd(name.value.trim(), rate.value ?? 0)}
    >
      <Field
        label={t("name")}
        value={name}
        hint={t("class_hint")}
        invalid={isTaken ? t("own_name") : undefined}
        maxLength={40}
        autocomplete="off"
      />
      <NumberField
        label={t("tax")}
        unit="percent"
        value={rate.value}
        most={ALL}
        onChange={(value) => {
          rate.value = value;
        }}
      />
    </Deed>
  );
};
