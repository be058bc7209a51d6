/** Dialog for allergens and diets. The menu then hides dishes that do not suit the customer. */

import { useSignal } from "@preact/signals";
import { ALLERGENS } from "../../core/food/contents.ts";
import { list } from "../../core/format.ts";
import { t } from "../../core/texts/customer-menu/index.ts";
import { allergenWords, DIETS } from "../../screens/dishes/allergens.ts";
import { avoid, avoided, countAvoided } from "../../screens/dishes/avoid.ts";
import { AnyOf } from "../../ui/forms/any-of.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";

export const Avoid = () => {
  const isOpen = useSignal(false);
  const open = (value: boolean) => () => {
    isOpen.value = value;
  };
  const count = countAvoided();
  const { allergens, diets } = avoided();
  const words = [
    allergens.length > 0 && t("avoid_chosen", { allergens: list(allergenWords(allergens)) }),
    ...diets.map((it) => t.find(it) ?? it),
  ]
    .filter(Boolean)
    .join(" · ");
  return (
    <>
      <Button icon="shield" pressed={count > 0} onPress={open(true)}>
        {count > 0 ? words : t("allergens")}
      </Button>
      {isOpen.value && (
        <Sheet
          title={t("avoid")}
          onClose={open(false)}
          foot={
            <Button kind="main" wide large onPress={open(false)}>
              {t("show_menu")}
            </Button>
          }
        >
          <p class="soft">{t("avoid_hint")}</p>
          <AnyOf
            label={t("i_eat")}
            values={diets}
            options={DIETS.map((value) => ({ value, text: t(value) }))}
            onChange={(values) => avoid({ diets: values })}
          />
          <AnyOf
            label={t("without")}
            values={allergens}
            options={ALLERGENS.map((value) => ({ value, text: t(`has_${value}`) }))}
            onChange={(values) => avoid({ allergens: values })}
          />
        </Sheet>
      )}
    </>
  );
};
