/** Allergens and minimum age of food in words, and warnings for customers who avoid allergens. */

import { type Contents, foundIn, isFreeOf } from "../../core/food/contents.ts";
import { list } from "../../core/format.ts";
import { t } from "../../core/texts/customer-menu/index.ts";
import { Icon } from "../../ui/icon.tsx";
import { allergenWords } from "./allergens.ts";
import { avoided } from "./avoid.ts";

/** Whether the food may contain an allergen that the customer avoids, or has named for an order. */
export const isRisky = (contents: Contents, allergies: string[] = []): boolean =>
  !isFreeOf(contents, [...avoided().allergens, ...allergies]);

const wordsOf = ({ declared, named, isStated, age }: Contents, isOption = false): string =>
  [
    declared.length > 0 && t("contains", { allergens: list(allergenWords(declared)) }),
    !isStated && t(declared.length > 0 ? "partly_stated" : "not_stated"),
    named.length > 0 && t("text_names", { allergens: list(allergenWords(named)) }),
    isStated &&
      declared.length + named.length === 0 &&
      t(isOption ? "adds_nothing" : "contains_nothing"),
    age > 0 && t("from_age", { age }),
  ]
    .filter(Boolean)
    .join(" ");

export const Caution = ({ text }: { text: string }) => (
  <span class="caution small detail">
    <Icon name="alert" /> {text}
  </span>
);

/** Describes the contents. They stand out if they are a risk for this customer. */
export const ContentsNote = ({ of, isOption }: { of: Contents; isOption?: boolean }) =>
  isRisky(of) ? (
    <Caution text={wordsOf(of, isOption)} />
  ) : (
    <span class="soft small detail">{wordsOf(of, isOption)}</span>
  );

/** Warning beside the button that adds or orders this food. Shows nothing without a risk. */
export const RiskWarning = ({ of, allergies = [] }: { of: Contents[]; allergies?: string[] }) => {
  if (!of.some((one) => isRisky(one, allergies))) return null;
  const all = [...avoided().allergens, ...allergies];
  const found = [...new Set(of.flatMap((one) => foundIn(one, all)))];
  return (
    <p class="problem" role="alert">
      <Icon name="alert" />
      {found.length > 0
        ? t("risk_found", { allergens: list(allergenWords(found)) })
        : t("risk_not_stated")}
    </p>
  );
};
