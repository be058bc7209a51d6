/** Allergies that the kitchen is told. They begin as the allergens that the customer avoids. */

import { ALLERGENS } from "../../core/food/contents.ts";
import { list } from "../../core/format.ts";
import { spacedPhone } from "../../core/phone.ts";
import type { Allergen } from "../../core/schema.ts";
import { t } from "../../core/texts/checkout/index.ts";
import { t as menuText } from "../../core/texts/customer-menu/index.ts";
import { SupportContact } from "../../screens/company.tsx";
import { allergenWords } from "../../screens/dishes/allergens.ts";
import { avoided } from "../../screens/dishes/avoid.ts";
import { AnyOf } from "../../ui/forms/any-of.tsx";
import { checkoutOf, putCheckout } from "../basket-changes.ts";
import { restaurantOf } from "../restaurant.ts";
import { Part } from "./part.tsx";

export const allergiesOf = (id: string): Allergen[] =>
  ALLERGENS.filter((one) => checkoutOf(id).allergies?.[one] ?? avoided().allergens.includes(one));

export const AllergiesPart = ({ id }: { id: string }) => {
  const told = allergiesOf(id);
  const choose = (chosen: Allergen[]) => {
    const allergies = { ...checkoutOf(id).allergies };
    for (const one of [...told, ...chosen]) allergies[one] = chosen.includes(one);
    putCheckout(id, { allergies });
  };
  const isAllergic = told.length + avoided().allergens.length > 0;
  const summary = told.length > 0 && t("allergies_told", { allergens: list(allergenWords(told)) });
  return (
    <Part
      title={t("allergies")}
      row={{ icon: "shield", value: summary }}
      below={
        isAllergic && (
          <div class="questions">
            <Questions id={id} />
          </div>
        )
      }
    >
      <AnyOf<Allergen>
        chips
        bare
        label={t("allergies")}
        values={told}
        options={ALLERGENS.map((value) => ({ value, text: menuText(`has_${value}`) }))}
        onChange={choose}
      />
      {!isAllergic && <Questions id={id} />}
    </Part>
  );
};

/** Shows the restaurant's number, or the support's contact if it has none. */
const Questions = ({ id }: { id: string }) => {
  const phone = restaurantOf(id).value?.phone;
  return (
    <>
      <p class="soft small">{t("allergies_hint")}</p>
      {phone ? (
        <p>
          {t("allergies_ask")}{" "}
          <a href={`tel:${phone.replace(/[^+\d]/g, "")}`} dir="ltr">
            {spacedPhone(phone)}
          </a>
        </p>
      ) : (
        <SupportContact />
      )}
    </>
  );
};
