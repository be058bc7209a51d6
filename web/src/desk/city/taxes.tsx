/** Tax settings: rates for each class of dishes, and whether prices include taxes. */

import { answer, call } from "../../core/nodes.ts";
import type { Taxes } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-city/index.ts";
import { NumberField } from "../../start/number-field.tsx";
import { Button } from "../../ui/button.tsx";
import { OneOf, Switch } from "../../ui/choice.tsx";
import { Field, useText } from "../../ui/field.tsx";
import { Terms } from "./terms.tsx";

/** Tax class that always exists. It also applies to dishes whose class was removed. */
const STANDARD = "standard";

export const TaxesPage = () => (
  <Terms<Taxes>
    read={() => call("GET /v1/admin/taxes")}
    put={async (asked) => (await answer("PUT /v1/admin/taxes", asked)).value}
  >
    {(draft, isFixed) => {
      const { included, classes, fees_class: ofFees = STANDARD } = draft.value.value;
      const names = Object.keys(classes);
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
            <div key={name} class="side end">
              <div class="grow">
                <NumberField
                  label={name}
                  unit="percent"
                  value={classes[name]}
                  disabled={isFixed}
                  onChange={(rate) => draft.set({ classes: { ...classes, [name]: rate ?? 0 } })}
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
            <AddClass onAdd={(name) => draft.set({ classes: { ...classes, [name]: 0 } })} />
          )}
          <div class="all">
            <OneOf
              chips
              label={t("fees_class")}
              value={ofFees}
              options={names.map((name) => ({ value: name, text: name, disabled: isFixed }))}
              onChange={(name) => draft.set({ fees_class: name })}
            />
          </div>
        </div>
      );
    }}
  </Terms>
);

const AddClass = ({ onAdd }: { onAdd: (name: string) => void }) => {
  const name = useText();
  const add = () => {
    if (name.value.trim()) onAdd(name.value.trim());
    name.value = "";
  };
  return (
    <div class="side end">
      <div class="grow">
        <Field label={t("new_class")} value={name} maxLength={40} autocomplete="off" />
      </div>
      <Button icon="add" label={t("add")} onPress={add} />
    </div>
  );
};
