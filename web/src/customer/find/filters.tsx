/** Row of the cuisines near the address, with a button for all other filters. */

import { useSignal } from "@preact/signals";
import { answer } from "../../core/nodes.ts";
import type { Cuisines, Point } from "../../core/schema.ts";
import { account } from "../../core/session.ts";
import { useContent } from "../../core/store.ts";
import { t } from "../../core/texts/customer/index.ts";
import { Button } from "../../ui/button.tsx";
import { OneOf } from "../../ui/choice.tsx";
import { Icon } from "../../ui/icon.tsx";
import { FromLater } from "../from-later.tsx";
import { wish } from "../wish.ts";
import { choose, chosen, countChosen, LIKED } from "./chosen.ts";
import { cuisineName } from "./restaurant-row.tsx";

const ALL = "";
const MOST_CUISINES = 24;

export const Filters = ({ point, words }: { point: Point; words: string }) => {
  const isOpen = useSignal(false);
  const open = (value: boolean) => () => {
    isOpen.value = value;
  };
  // The filters are left out, so that the row does not change when one is chosen.
  const query = { ...point, fulfilment: wish().fulfilment, q: words || undefined };
  const near = useContent<Cuisines>(`cuisines/${JSON.stringify(query)}`, () =>
    answer("GET /v1/cuisines", { query }),
  ).value;
  const { cuisine } = chosen.value;
  const names = near?.cuisines.slice(0, MOST_CUISINES).map((one) => one.cuisine) ?? [];
  if (cuisine && cuisine !== LIKED && !names.includes(cuisine)) names.unshift(cuisine);
  const liked = {
    value: LIKED,
    text: (
      <>
        <Icon name="heart" /> {t("liked")}
      </>
    ),
  };
  const count = countChosen();
  return (
    <div class="filters">
      <Button
        icon="settings"
        label={count > 0 ? t("filters_chosen", { count }) : t("filters")}
        pressed={count > 0}
        onPress={open(true)}
      />
      <OneOf
        chips
        bare
        label={t("cuisine")}
        value={cuisine ?? ALL}
        options={[
          { value: ALL, text: t("all") },
          ...(account.value && !words ? [liked] : []),
          ...names.map((value) => ({ value, text: <bdi>{cuisineName(value)}</bdi> })),
        ]}
        onChange={(value) => choose({ cuisine: value || undefined })}
      />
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
    </div>
  );
};
