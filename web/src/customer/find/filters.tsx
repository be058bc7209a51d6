/** Row of the cuisines near the address, with a button for all other filters. */

import { useSignal } from "@preact/signals";
import { answer } from "../../core/api/nodes.ts";
import { useContent } from "../../core/api/store.ts";
import { cuisineKey, cuisineName } from "../../core/food/cuisines.ts";
import { account } from "../../core/login/session.ts";
import type { Cuisines, Point } from "../../core/schema.ts";
import { t } from "../../core/texts/customer/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Icon, type IconName } from "../../ui/icon.tsx";
import { Picture } from "../../ui/pictures/picture.tsx";
import { signOf } from "../../ui/pictures/scenes.ts";
import { FromLater } from "../from-later.tsx";
import { wish } from "../wish.ts";
import { choose, chosen, countChosen, LIKED } from "./chosen.ts";
import { onlyOrderable } from "./sample.ts";

const ALL = "";
const MOST_CUISINES = 24;

/** Joins the spellings of each cuisine, such as "cafe,coffee_shop". The most common comes first. */
const merged = (near: Cuisines | undefined): string[] => {
  const spellings = new Map<string, string[]>();
  for (const { cuisine } of near?.cuisines ?? []) {
    const key = cuisineKey(cuisine);
    spellings.set(key, [...(spellings.get(key) ?? []), cuisine]);
  }
  return [...spellings.values()].slice(0, MOST_CUISINES).map((all) => all.join());
};

const optionOf = (value: string) => {
  const [cuisine = ""] = value.split(",");
  const text = (
    <>
      <Picture drawing={signOf(cuisineKey(cuisine))} />
      <bdi>{cuisineName(cuisine)}</bdi>
    </>
  );
  return { value, text };
};

const iconOption = (value: string, icon: IconName, name: string) => ({
  value,
  text: (
    <>
      <span class="picture">
        <Icon name={icon} />
      </span>
      {name}
    </>
  ),
});

export const Filters = ({ point, words }: { point: Point; words: string }) => {
  const isOpen = useSignal(false);
  const open = (value: boolean) => () => {
    isOpen.value = value;
  };
  // The filters are left out, so that the row does not change when one is chosen.
  const query = {
    ...point,
    ...onlyOrderable(),
    fulfilment: wish().fulfilment,
    q: words || undefined,
  };
  const near = useContent<Cuisines>(`cuisines/${JSON.stringify(query)}`, () =>
    answer("GET /v1/cuisines", { query }),
  ).value;
  const { cuisine } = chosen.value;
  const names = merged(near);
  if (cuisine && cuisine !== LIKED && !names.includes(cuisine)) names.unshift(cuisine);
  const liked = account.value && !words ? [iconOption(LIKED, "heart", t("liked"))] : [];
  const hasChoice = !near || cuisine || names.length + liked.length > 1;
  const count = countChosen();
  return (
    <>
      <Button
        icon="settings"
        label={count > 0 ? t("filters_chosen", { count }) : t("filters")}
        pressed={count > 0}
        onPress={open(true)}
      />
      {hasChoice && (
        <div class="cuisines">
          <OneOf
            chips
            bare
            label={t("cuisine")}
            value={cuisine ?? ALL}
            options={[iconOption(ALL, "pot", t("all")), ...liked, ...names.map(optionOf)]}
            onChange={(value) => choose({ cuisine: value || undefined })}
          />
        </div>
      )}
      {isOpen.value && (
        <FromLater>
          {({ FilterSheet }) => (
            <FilterSheet
              isSearch={words !== ""}
              hasLevels={near?.price_levels.some(Boolean) ?? false}
              withOffers={near?.offers ?? 0}
              onClose={open(false)}
            />
          )}
        </FromLater>
      )}
    </>
  );
};
