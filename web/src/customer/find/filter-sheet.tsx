/** Dialog with the sort order and all filters except the cuisine. */

import { useLayoutEffect } from "preact/hooks";
import { ALLERGENS } from "../../core/food/contents.ts";
import { count, decimalsOf, inCurrency, minutes } from "../../core/format.ts";
import { t as first } from "../../core/texts/customer-find/index.ts";
import { t } from "../../core/texts/customer-menu/index.ts";
import { amountOf } from "../../core/typed-number.ts";
import { DIETS } from "../../screens/dishes/allergens.ts";
import { avoid, avoided } from "../../screens/dishes/avoid.ts";
import { AnyOf } from "../../ui/forms/any-of.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { wish } from "../wish.ts";
import { choose, chosen, clearFilters } from "./chosen.ts";
import "./filter-sheet.css";

const SORTS = ["distance", "minutes", "rating", "delivery_fee", "minimum"] as const;
const LEVELS = ["1", "2", "3", "4"] as const;
const MINUTES = [20, 30, 45, 60];
const STARS = [3.5, 4, 4.5];
const ANY = "";

type Limit = {
  label: string;
  field: "max_minutes" | "min_rating";
  values: number[];
  textOf: (value: number) => string;
};

const Limit = ({ label, field, values, textOf }: Limit) => (
  <OneOf
    chips
    label={label}
    value={`${chosen.value[field] ?? ANY}`}
    options={[
      { value: ANY, text: t("any") },
      ...values.map((value) => ({ value: `${value}`, text: textOf(value) })),
    ]}
    onChange={(value) => choose({ [field]: Number(value) || undefined })}
  />
);

const PriceLimit = () => {
  const { currency } = inCurrency(0);
  const { max_price: limit } = chosen.value;
  const typed = useText(limit ? `${limit / 10 ** decimalsOf(currency)}` : "");
  const read = (text: string) => amountOf(text, currency)?.amount || undefined;
  // Empties the field when all filters are removed.
  useLayoutEffect(() => {
    if (limit === undefined && read(typed.peek())) typed.value = "";
  });
  return (
    <Field
      label={t("price_limit", { currency })}
      inputMode="decimal"
      autocomplete="off"
      value={typed}
      onInput={(text) => choose({ max_price: read(text.replace(/[.,]$/, "")) })}
    />
  );
};

const Sort = ({ isSearch }: { isSearch: boolean }) => {
  const usual = isSearch ? "match" : "distance";
  const sorts = isSearch ? (["match", ...SORTS] as const) : SORTS;
  return (
    <OneOf
      chips
      label={t("sort")}
      value={chosen.value.sort ?? usual}
      options={sorts.map((value) => ({ value, text: t(`sort_${value}`) }))}
      onChange={(value) => choose({ sort: value === usual ? undefined : value })}
    />
  );
};

type FilterSheet = {
  isSearch: boolean;
  /** Whether the city has enough restaurants to compare their prices. */
  hasLevels: boolean;
  /** Number of restaurants near the address that have an offer. */
  withOffers: number;
  onClose: () => void;
};

export const FilterSheet = ({ isSearch, hasLevels, withOffers, onClose }: FilterSheet) => {
  const { open = false, free = false, levels = [], diets = [] } = chosen.value;
  const { offers = false } = chosen.value;
  return (
    <Sheet
      harmless
      title={first("filters")}
      onClose={onClose}
      foot={
        <>
          <Button onPress={clearFilters}>{first("no_filters")}</Button>
          <Button kind="main" wide onPress={onClose}>
            {t("show_results")}
          </Button>
        </>
      }
    >
      <div class="filter-sheet stack">
        <Sort isSearch={isSearch} />
        <div>
          <Switch label={t("only_open")} on={open} onChange={(on) => choose({ open: on })} />
          {(free || (wish().door && wish().fulfilment === "delivery")) && (
            <Switch
              label={first("free_delivery")}
              on={free}
              onChange={(on) => choose({ free: on })}
            />
          )}
          {(offers || withOffers > 0) && (
            <Switch
              label={t("only_offers", { count: withOffers })}
              on={offers}
              onChange={(on) => choose({ offers: on })}
            />
          )}
        </div>
        <PriceLimit />
        <Limit label={t("within")} field="max_minutes" values={MINUTES} textOf={minutes} />
        <Limit
          label={t("least_stars")}
          field="min_rating"
          values={STARS}
          textOf={(stars) => `★ ${count(stars, 1)}`}
        />
        {(hasLevels || levels.length > 0) && (
          <AnyOf
            chips
            label={t("price_level")}
            values={levels}
            options={LEVELS.map((value) => ({ value, text: t(`level_${value}`) }))}
            onChange={(values) => choose({ levels: values })}
          />
        )}
        <AnyOf
          chips
          label={t("i_eat")}
          hint={t("diet_hint")}
          values={diets}
          options={DIETS.map((value) => ({ value, text: t(value) }))}
          onChange={(values) => choose({ diets: values })}
        />
        <AnyOf
          chips
          label={t("without")}
          hint={t("without_hint")}
          values={avoided().allergens}
          options={ALLERGENS.map((value) => ({ value, text: t(`has_${value}`) }))}
          onChange={(values) => avoid({ allergens: values })}
        />
      </div>
    </Sheet>
  );
};
